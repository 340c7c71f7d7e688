scenario: A server is removed and a spare server takes its replica
about: The cluster has five servers and an R3 stream. The removed server is running and holds a replica.
servers: 5
meta leader: n1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n2, n3, n4], leader: n2, messages: 100 x 100B}]
timeline:
  - {at: 1s, run: nats server cluster peer-remove n4 --force}
  - {when: ORDERS has 3 replicas and n4 holds no replica and ORDERS is current, within: 60s}
expect: [n4 holds no replica, 'replicas of ORDERS: equal']
show: [nats stream info ORDERS]
