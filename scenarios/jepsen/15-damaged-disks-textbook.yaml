scenario: Random disk faults on a minority with the textbook profile
about: >-
  Protocol-aware recovery (Alagappan et al., 2018): a peer that finds corrupt or missing data discards its log, and
  neither votes nor acknowledges until it has caught up. Change the server to 2.14.5, which continues with the
  remaining data, to compare.
server: textbook
servers: 5
streams: [{name: ORDERS, subjects: [orders.>], replicas: 5}]
workload: [{publish: {to: orders.new, rate: 10/s}}]
disk: {budget: recoverable}
nemesis:
  faults: [flip bits, truncate, tear tail, stale chunks, misdirect, lose fsync, io error]
  every: 10s
  targets: [one, minority]
  recover: 5s
  swarm: no
run for: 2m
expect: [lost: 0, 'replicas of ORDERS: equal']
