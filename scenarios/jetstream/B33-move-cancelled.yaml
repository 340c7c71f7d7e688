scenario: A stream move is cancelled
about: The stream keeps its original servers. When no move is in progress, the request fails with error 10129.
clusters: [{name: C1, servers: 3}, {name: C2, servers: 3}]
meta leader: n1-c1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1-c1, n2-c1, n3-c1], leader: n1-c1, messages: 50 x 100B}]
timeline:
  - at: 1s
    api: {subject: $JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.ORDERS, as: admin}
    expect: ['output of last command contains: 10129']
  - api: {subject: $JS.API.ACCOUNT.STREAM.MOVE.APP.ORDERS, body: {cluster: C2}, as: admin}
    expect: ['output of last command contains: "name":"ORDERS"']
  - api: {subject: $JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.ORDERS, as: admin}
    expect: ['output of last command contains: "name":"ORDERS"']
  - {when: ORDERS has 3 replicas and cluster C2 holds 0 replicas and ORDERS is current, within: 60s}
  - after: 5s
    api: {subject: $JS.API.ACCOUNT.STREAM.CANCEL_MOVE.APP.ORDERS, as: admin}
    expect: ['output of last command contains: 10129']
expect: [cluster C1 holds 1 replicas, 'replicas of ORDERS: equal', ORDERS has at least 50 messages]
