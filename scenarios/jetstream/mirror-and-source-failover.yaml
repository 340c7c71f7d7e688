scenario: A mirror and a sourcing stream keep up while servers are killed
about: >-
  Observed on three real 2.14.5 servers. A mirror or source that receives nothing for more than 10 s creates a new
  consumer on the current leader of its origin.
servers: 3
streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 3}
  - {name: COPY, mirror: ORDERS, replicas: 3}
  - {name: ALL, sources: [ORDERS], replicas: 3}
workload: [{publish: {to: orders.new, rate: 20/s, publishers: 2}, to time: 60s}]
timeline:
  - {at: 10s, kill: leader of ORDERS, as: first}
  - {at: 25s, start: $first}
  - {at: 35s, kill: leader of COPY, as: second}
  - {at: 50s, start: $second}
  - {at: 110s, run: nats stream report}
expect:
  - lost: 0
  - replicas of COPY: equal
  - replicas of ALL: equal
  - COPY has at least 900 messages
  - ALL has at least 900 messages
