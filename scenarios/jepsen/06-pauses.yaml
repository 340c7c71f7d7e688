scenario: Processes are paused and resumed
about: >-
  From the Jepsen analysis of NATS 2.12.1. A paused leader still considers itself the leader when it resumes, but
  cannot acknowledge anything.
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5, leader: n1}]
workload: [{publish: {to: jepsen.0, rate: 20/s, publishers: 5}}]
timeline:
  - {at: 5s, pause: leader of jepsen-stream, for: 30s}
  - {after: 40s, pause: minority, for: 30s}
  - {after: 40s, pause: majority, for: 20s}
  - {when: jepsen-stream is current, within: 120s}
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
