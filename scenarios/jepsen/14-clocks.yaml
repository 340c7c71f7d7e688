scenario: Random wall-clock jumps and oscillations
about: >-
  The clock faults of the Jepsen analysis of NATS 2.12.1. Elections use monotonic timers, so only message timestamps
  are affected.
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5}]
workload: [{publish: {to: jepsen.0, rate: 10/s, publishers: 5}}]
nemesis: {faults: [clock], every: 5s, swarm: no, targets: [one, minority, majority], most at once: 5}
run for: 3m
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
