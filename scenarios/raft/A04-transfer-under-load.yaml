scenario: Repeated leadership transfers under load
about: A leadership transfer takes milliseconds, whereas an election after a failure takes seconds.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 100/s, publishers: 3}}]
timeline:
  - {at: 5s, run: nats stream cluster step-down ORDERS}
  - {after: 5s, run: nats stream cluster step-down ORDERS}
  - {after: 5s, run: nats stream cluster step-down ORDERS}
  - {after: 5s, run: nats stream cluster step-down ORDERS}
expect: ['lost: 0', 'ORDERS leader changed: 4', 'publish errors: 0']
