scenario: An overloaded leader responds slowly but is not replaced
about: >-
  An overloaded server queues its work but still sends heartbeats, so no election starts. The stream is slow until an
  operator steps the leader down or the load ends.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 20/s}}]
timeline:
  - {at: 5s, overload: {target: n1, factor: 300}, for: 40s}
  - {at: 20s, mark: leader unchanged, expect: [ORDERS leader changed: 0]}
  - {run: nats request orders.new hello}
  - {run: nats stream cluster step-down ORDERS}
  - {when: ORDERS leader changed, within: 20s}
  - {run: nats request orders.new hello, via: n2}
expect: [lost: 0, 'replicas of ORDERS: equal']
