scenario: Replacing all replicas of a stream at once loses its messages
about: >-
  The server drops an old replica without waiting for the new one to catch up. On real 2.14.5 servers the new replicas
  elected an empty leader in 8 of 8 cases; with 0.3 s between the removals, nothing was lost in 6 of 6.
servers: 6
seed: 5
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n1, messages: 200 x 1KB}]
timeline:
  - {at: 1s, api: {subject: $JS.API.STREAM.PEER.REMOVE.ORDERS, body: {peer: n1}}}
  - {api: {subject: $JS.API.STREAM.PEER.REMOVE.ORDERS, body: {peer: n2}}}
  - {api: {subject: $JS.API.STREAM.PEER.REMOVE.ORDERS, body: {peer: n3}}}
  - after: 20s
    show: nats stream info ORDERS
    expect: ['output of last command contains: Messages: 0']
expect: [lost: 200]
allow: [S1, S2, S4, S5, D2]
