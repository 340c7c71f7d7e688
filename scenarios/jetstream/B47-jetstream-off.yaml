scenario: A server is removed while it is running
about: >-
  The server disables JetStream and leaves the meta group, but continues to serve clients. It rejoins after a restart.
servers: 4
meta leader: n1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n4], leader: n1, messages: 50 x 100B}]
timeline:
  - {at: 1s, run: nats server cluster peer-remove n4 --force}
  - {when: ORDERS has 3 replicas and n4 holds no replica and ORDERS is current, within: 60s}
  - {show: nats server report jetstream}
  - {run: nats pub orders.new hello, via: n4}
  - {after: 5s, restart: n4}
  - {after: 20s, show: nats server report jetstream, expect: ['output of last command contains: n4', meta is current]}
expect: [n4 holds no replica, ORDERS has at least 51 messages, 'replicas of ORDERS: equal']
