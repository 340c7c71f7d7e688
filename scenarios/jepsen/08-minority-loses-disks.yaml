scenario: A minority loses its disks
about: >-
  From the Jepsen analysis of NATS 2.12.1. Two of five servers restart with empty disks. Nothing is lost, because a
  majority still has every message.
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5, leader: n1}]
workload: [{publish: {to: jepsen.0, rate: 20/s, publishers: 5}}]
timeline:
  - {at: 10s, kill: [n4, n5]}
  - {wipe: [n4, n5]}
  - {after: 5s, start: [n4, n5]}
  - {when: jepsen-stream is current, within: 120s}
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
