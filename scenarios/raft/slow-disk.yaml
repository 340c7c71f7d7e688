scenario: A slow disk affects publishers only while its server is the leader
about: >-
  With every write synced, the leader writes before it replicates and then needs only a majority. The publish latency
  shows the effect.
servers: 3
config: {sync_interval: always}
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 5/s}}]
timeline:
  - {at: 5s, slow disk: {servers: n1, latency: 150ms}, for: 60s}
  - {after: 10s, run: nats request orders.new hello}
  - {run: nats stream cluster step-down ORDERS}
  - {after: 10s, run: nats request orders.new hello}
expect: [lost: 0, publish errors: 0]
