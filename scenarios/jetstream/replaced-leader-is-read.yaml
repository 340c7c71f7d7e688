scenario: A deposed leader serves stale reads
about: >-
  A leader serves reads without confirming its leadership, so an isolated leader responds until it detects the loss of
  its quorum or of the meta leader. Its readers miss messages that the new leader has acknowledged. Also observed on
  real 2.14.5 servers. The textbook profile confirms each read through the log, and invariant H1 holds.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload:
  - publish: {to: orders.new, rate: 10/s, publishers: 3}
  - get: {stream: ORDERS, rate: 10/s}
timeline:
  - {at: 5s, partition: [[n1], [n2, n3]], for: 20s}
allow: [H1]
expect: [lost: 0]
