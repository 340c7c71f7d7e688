scenario: New replicas with wiped disks cannot elect a leader without the original replica
about: >-
  After scaling from R1 to R3, all servers stop and both followers are wiped. The stream has a leader again only when
  the original replica returns.
servers: 3
meta leader: n2
streams: [{name: ORDERS, subjects: [orders.>], replicas: 1, placed on: [n1], messages: 50 x 100B}]
timeline:
  - {at: 1s, run: nats stream edit ORDERS --replicas 3 --force}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 30s}
  - {after: 70s, stop: all}
  - {after: 5s, wipe: [n2, n3]}
  - {start: [n2, n3]}
  - {after: 40s, mark: only the wiped servers are running}
  - {when: ORDERS has no leader, within: 1s}
  - {start: n1}
  - {when: ORDERS is current, within: 120s}
expect: [ORDERS has at least 50 messages, replicas of ORDERS: equal]
