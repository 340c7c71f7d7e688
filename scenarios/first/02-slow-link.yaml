scenario: n3 falls behind on a slow link and catches up
about: >-
  The link from the leader n1 to n3 carries 1 MB/s while clients publish 8 MB/s. Replica n3 becomes outdated. The
  other two replicas form a quorum, so publishers are not affected.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 250/s, size: 32KiB}}]
timeline:
  - at: 5s
    slow: {link: n1 -> n3, latency: 200ms, bandwidth: 1MB/s}
    for: 20s
  - {when: replica n3 of ORDERS lags by at least 1000, within: 20s}
  - show: nats stream info ORDERS
run for: 30s
expect: [p99 publish latency: <= 20ms, ORDERS leader changed: 0, lost: 0, replicas of ORDERS: equal]
