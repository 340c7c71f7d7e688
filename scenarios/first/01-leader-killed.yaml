scenario: The leader of ORDERS is killed under load
about: The followers elect a new leader after 4 to 9 s without a heartbeat.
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
