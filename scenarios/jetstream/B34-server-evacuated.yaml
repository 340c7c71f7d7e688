scenario: A server is evacuated one stream at a time
about: A move request that names a server moves only that server's replica.
servers: 4
meta leader: n1
streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n3, messages: 50 x 100B, consumers: [{name: D, ack: explicit}]}
  - {name: ONE, subjects: [one.>], replicas: 1, placed on: [n3], messages: 20 x 100B}
timeline:
  - at: 1s
    api: {subject: $JS.API.ACCOUNT.STREAM.MOVE.APP.ORDERS, body: {server: n3}, as: admin}
    expect: ['output of last command contains: "name":"ORDERS"']
  - {when: ORDERS has 3 replicas and ORDERS is current and ORDERS > D has 3 replicas, within: 60s}
  - after: 1s
    api: {subject: $JS.API.ACCOUNT.STREAM.MOVE.APP.ONE, body: {server: n3}, as: admin}
    expect: ['output of last command contains: "name":"ONE"']
  - {when: n3 holds no replica and ONE has a leader, within: 60s}
  - api: {subject: $JS.API.ACCOUNT.STREAM.MOVE.APP.ORDERS, body: {server: n3}, as: admin}
    expect: ['output of last command contains: 10040']
expect: [n3 holds no replica, 'replicas of ORDERS: equal', ORDERS has at least 50 messages, ONE has at least 20 messages]
