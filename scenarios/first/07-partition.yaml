scenario: A minority leader cannot acknowledge anything
about: A leader on the minority side of a partition accepts messages but cannot commit or acknowledge them.
servers: 5
streams: [{name: ORDERS, subjects: [orders.>], replicas: 5, leader: n1}]
workload: [{publish: {to: orders.new, rate: 100/s, publishers: 5}}]
timeline:
  - at: 10s
    partition: [[n1, n2], [n3, n4, n5]]
    for: 40s
  - at: 45s
    show: nats stream info ORDERS
expect:
  - new leader of ORDERS within: 20s
  - acked by n1 during F1: 0         # F1 = first fault applied
  - lost: 0
