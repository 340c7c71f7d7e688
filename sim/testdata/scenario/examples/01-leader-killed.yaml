scenario: The leader of ORDERS is killed under load
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 100/s, publishers: 3}}]
timeline:
  - {at: 10s, kill: leader of ORDERS, as: victim}
  - {when: ORDERS leader changed, within: 20s}
  - {after: 30s, start: $victim}
expect:
  - new leader of ORDERS within: 20s
  - lost: 0
  - replicas of ORDERS: equal
show: [nats stream info ORDERS, nats server report jetstream]
