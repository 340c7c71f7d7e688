scenario: After a full restart, a server that stays down has no name
about: >-
  Servers learn names from each other at run time. A server that has not connected since the restart is known only by
  its peer ID.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
timeline:
  - {at: 1s, stop: all}
  - {after: 1s, start: [n1, n2]}
  - {when: ORDERS has a leader, within: 60s}
  - after: 3s
    show: nats stream info ORDERS
    expect: ['output of last command contains: Server name unknown at this time (peerID: BXScrY9i)']
  - api: {subject: $JS.API.SERVER.REMOVE, body: {peer: n3}, as: admin}
    expect: ['output of last command contains: 10044']
  - api: {subject: $JS.API.SERVER.REMOVE, body: {peer: '', peer_id: XXXXXXXX}, as: admin}
    expect: ['output of last command contains: 10044']
  - api: {subject: $JS.API.SERVER.REMOVE, body: {peer: '', peer_id: BXScrY9i}, as: admin}
    expect: ['output of last command contains: "success":true']
settle: {leave down: n3}
expect: [ORDERS has a leader]
