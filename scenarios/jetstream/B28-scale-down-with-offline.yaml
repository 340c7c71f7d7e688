scenario: A stream scales from five replicas to three while three servers are down
about: >-
  Three peers remain, including the two that are online. When the third returns, it may use the old five-peer set
  until the next leader is elected. This was also observed on real servers (1 of 17 replicas).
servers: 7
meta leader: n6
streams: [{name: ORDERS, subjects: [orders.>], replicas: 5, placed on: [n1, n2, n3, n4, n5], leader: n5}]
timeline:
  - {at: 1s, stop: [n1, n2, n3]}
  - {after: 2s, run: nats stream edit ORDERS --replicas 3 --force}
  - {after: 10s, show: nats server report jetstream}
  - {start: all}
  - {when: ORDERS is current, within: 120s}
allow: [M2]
expect: [ORDERS has 3 replicas, replicas of ORDERS: equal]
