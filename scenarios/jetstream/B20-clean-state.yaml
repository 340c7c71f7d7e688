scenario: A server that rejoins a stream starts with empty state
about: n4 replaces n3, then n3 replaces n4. At the end n3 holds the same messages as the other replicas.
servers: 4
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n1, messages: 2000 x 100B}]
timeline:
  - {at: 1s, run: nats stream cluster peer-remove ORDERS n3 --force}
  - {when: ORDERS has 3 replicas and n3 holds no replica and ORDERS is current, within: 60s}
  - {run: nats stream cluster peer-remove ORDERS n4 --force}
  - {when: ORDERS has 3 replicas and n4 holds no replica and ORDERS is current, within: 60s}
expect: [replicas of ORDERS: equal, ORDERS has at least 2000 messages]
