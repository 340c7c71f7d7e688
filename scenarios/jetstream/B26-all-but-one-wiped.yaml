scenario: All disks but one are wiped
about: Neither the meta group nor the stream elects a leader before the intact server returns.
servers: 5
streams: [{name: ORDERS, subjects: [orders.>], replicas: 5, leader: n1, messages: 50 x 100B}]
timeline:
  - {after: 70s, stop: all}
  - {after: 5s, wipe: [n2, n3, n4, n5]}
  - {start: [n2, n3, n4, n5]}
  - {after: 30s, mark: four wiped servers are running}
  - {when: meta has no leader, within: 1s}
  - {start: n1}
  - {when: meta has a leader and ORDERS is current, within: 120s}
expect: [ORDERS has at least 50 messages, replicas of ORDERS: equal]
