scenario: A removed replica learns of its removal late
about: >-
  n3 applies meta entries late, so it keeps acknowledging appends. The stream still has exactly the three assigned
  peers.
servers: 4
meta leader: n1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n1, messages: 50 x 100B}]
timeline:
  - {at: 1s, pause applies: n3, for: 30s}
  - {run: nats stream cluster peer-remove ORDERS n3 --force}
  - {when: ORDERS has 3 replicas and n4 holds 1 replicas, within: 20s}
  - {run: nats request orders.new hello, expect: ['output of last command contains: "seq":51']}
  - {when: ORDERS is current, within: 60s}
expect: [n3 holds no replica, 'replicas of ORDERS: equal', ORDERS has at least 51 messages]
