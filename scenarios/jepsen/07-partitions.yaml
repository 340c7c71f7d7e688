scenario: Network partitions of several shapes
about: >-
  From the Jepsen analysis of NATS 2.12.1. Applies a split into halves, a bridge, a ring of majorities and one-way
  partitions.
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5, leader: n1}]
workload: [{publish: {to: jepsen.0, rate: 20/s, publishers: 5}}]
timeline:
  - {at: 5s, partition: halves, for: 20s}
  - {after: 30s, partition: bridge, for: 20s}
  - {after: 30s, partition: majorities-ring, for: 20s}
  - {after: 30s, isolate: {target: leader of jepsen-stream, direction: to, clients: keep}, for: 20s}
  - {after: 30s, isolate: {target: leader of jepsen-stream, direction: from, clients: keep}, for: 20s}
  - {after: 30s}
  - {when: jepsen-stream is current, within: 180s}
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
