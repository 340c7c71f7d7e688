scenario: A stream scales up while one of its new servers is slow
about: >-
  n3 has not applied its assignment yet. The original replica stays the leader and accepts messages, and all three
  replicas converge.
servers: 3
meta leader: n1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 1, placed on: [n1], messages: 50 x 100B}]
timeline:
  - {at: 1s, pause applies: n3, for: 30s}
  - {run: nats stream edit ORDERS --replicas 3 --force}
  - {when: ORDERS leader is n1, within: 20s}
  - {after: 1s, run: nats request orders.new hello, expect: ['output of last command contains: "seq":51']}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
expect: ['replicas of ORDERS: equal', ORDERS has at least 51 messages]
