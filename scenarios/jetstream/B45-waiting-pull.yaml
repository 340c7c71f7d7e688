scenario: A server stops while a pull request is waiting
about: The client receives a status message and does not wait for the request to expire.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, consumers: [{name: D, ack: explicit, leader: n1}]}]
workload: [{consume: {stream: ORDERS, consumer: D}}, {publish: {to: orders.new, rate: 10/s}}]
timeline:
  - {at: 5s, stop: n1}
  - {when: ORDERS > D leader changed, within: 20s}
  - {after: 20s, start: n1}
expect: [lost: 0]
