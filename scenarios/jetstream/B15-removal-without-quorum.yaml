scenario: A server removal without a meta quorum
about: The removal stays in flight and a second removal is rejected. The first commits when the quorum returns.
servers: 5
meta leader: n1
timeline:
  - {at: 1s, stop: [n3, n4, n5]}
  - {after: 100ms, api: {subject: $JS.API.SERVER.REMOVE, body: {peer: n5}, as: admin}}
  - api: {subject: $JS.API.SERVER.REMOVE, body: {peer: n4}, as: admin}
    expect: ['output of last command contains: 10202']
  - {start: n3}
  - after: 12s
    api: {subject: $JS.API.SERVER.REMOVE, body: {peer: n5}, as: admin}
    expect: ['output of last command contains: 10044']
settle: {leave down: [n4, n5]}
expect: [meta has a leader]
