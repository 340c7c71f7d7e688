scenario: A server catches up from a snapshot after a long outage
about: The leader has compacted the log entries that the server lacks.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, max_msgs: 500}]
workload: [{publish: {to: orders.new, rate: 200/s, publishers: 3}}]
timeline:
  - {at: 5s, kill: n3}
  - {after: 3m, start: n3}
  - {when: ORDERS is current, within: 60s}
expect: ['lost: 0', 'replicas of ORDERS: equal']
