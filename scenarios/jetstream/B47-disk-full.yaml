scenario: The disk of a server is full
about: >-
  The server disables JetStream when a write fails, and keeps its data. It resumes after space is freed and it
  restarts.
servers: 3
meta leader: n1
streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, messages: 50 x 100B}
  - {name: ALONE, subjects: [alone], replicas: 1, placed on: [n3], messages: 10 x 100B}
timeline:
  - {at: 1s, fill disk: n3, for: 30s}
  - {run: nats request orders.new hello, expect: ['output of last command contains: "seq":51']}
  - {after: 20s, show: nats server report jetstream}
  - show: nats stream info ORDERS
    expect: ['output of last command contains: outdated']
  - {run: nats pub orders.new hello, via: n3}
  - {when: ORDERS is current and ALONE has a leader and meta is current, within: 60s}
expect: [ORDERS has at least 52 messages, ALONE has at least 10 messages, 'replicas of ORDERS: equal', n3 holds 2 replicas]
