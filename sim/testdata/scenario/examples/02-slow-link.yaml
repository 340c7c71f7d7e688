scenario: n3 falls behind on a slow link and catches up
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 2000/s, size: 4KiB}}]
timeline:
  - at: 5s
    slow: {link: n1 -> n3, latency: 200ms, bandwidth: 1MB/s}
    for: 60s
  - {when: replica n3 of ORDERS lags by at least 1000, within: 60s}
  - show: nats stream info ORDERS
expect: [p99 publish latency: <= 20ms, replicas of ORDERS: equal]
