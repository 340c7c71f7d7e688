scenario: A stream and its consumer agree on their peers after a server is removed
about: The cluster has four servers, an R3 stream and an R3 consumer. The removed server is stopped.
servers: 4
meta leader: n1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n4], leader: n1, consumers: [{name: D}]}]
timeline:
  - {at: 1s, stop: n4}
  - {after: 2s, run: nats server cluster peer-remove n4 --force}
  - {when: ORDERS has 3 replicas and ORDERS is current and ORDERS > D has 3 replicas and ORDERS > D is current, within: 60s}
settle: {leave down: n4}
expect: [n4 holds no replica, replicas of ORDERS: equal]
