scenario: A rack loses power after snapshots were taken
about: >-
  Observed on real 2.14.5 servers; not part of the Jepsen analysis. Raft snapshots are always synced, but the messages
  that they refer to are not. Each replica waits for a leader that has those messages.
servers: 3
config: {sync_interval: 10m}   # nothing is synced before the failure
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
workload: [{publish: {to: orders.new, rate: 10/s}}]
timeline:
  - {at: 3m30s, power off: all}
  - {after: 10s, start: all}
  - {after: 2m, mark: two minutes later, expect: [ORDERS has no leader]}
run for: 6m
allow: [S4, S5, D2, D5, D6, H1, M1, L1, L2]
