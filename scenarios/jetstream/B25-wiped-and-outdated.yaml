scenario: A wiped server and an outdated server cannot elect a leader
about: The two servers wait for the third, which has the entries that they lack.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, messages: 20 x 100B}]
timeline:
  - {at: 1s, stop: n3, note: becomes outdated}
  - {when: ORDERS has a leader, within: 20s}
  - {after: 1s, run: nats pub orders.new x --count 50}
  - {after: 1s, stop: [n1, n2]}
  - {after: 5s, wipe: n2}
  - {start: [n2, n3]}
  - {after: 40s, mark: one wiped and one outdated server are running}
  - {when: ORDERS has no leader, within: 1s}
  - {start: n1}
  - {when: ORDERS is current, within: 120s}
expect: [ORDERS has at least 20 messages, replicas of ORDERS: equal]
