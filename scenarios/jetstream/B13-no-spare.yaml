scenario: A server is removed and has no replacement until a new server joins
about: Without a spare server the stream continues with two replicas. A server that joins later receives the third.
servers: 3
meta leader: n1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, messages: 100 x 100B}]
timeline:
  - {at: 1s, stop: n3}
  - {after: 2s, run: nats server cluster peer-remove n3 --force}
  - {after: 5s, show: nats stream info ORDERS, expect: [ORDERS has 2 replicas]}
  - {add server: n4}
  - {when: ORDERS has 3 replicas and ORDERS is current and n4 holds 1 replicas, within: 60s}
  - {show: nats server report jetstream, expect: ['output of last command contains: n4']}
settle: {leave down: n3}
expect: [replicas of ORDERS: equal]
