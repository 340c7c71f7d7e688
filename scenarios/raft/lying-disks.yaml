scenario: Disks that ignore fsync lose acknowledged messages despite sync_interval always
about: >-
  A disk with a volatile write cache confirms a sync before the data is durable. A power failure of all servers then
  loses the most recent messages.
servers: 3
config: {sync_interval: always}
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
workload: [{publish: {to: orders.new, rate: 50/s, from: 0s, to time: 8s}}]
timeline:
  - {at: 5s, lose fsync: {servers: all, file: raft log, count: 1000}}
  - {lose fsync: {servers: all, file: message blocks, count: 1000}}
  - {at: 8s, power off: all, for: 5s}
  - {when: ORDERS is current, within: 60s}
allow: [S4, S5, D2, D5, D6, H1]
expect: [lost between 50 and 200, 'replicas of ORDERS: equal']
