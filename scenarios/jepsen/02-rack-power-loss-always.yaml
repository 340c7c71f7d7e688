scenario: Coordinated power failure with every write synced
about: >-
  From the Jepsen analysis of NATS 2.12.1 (nats-server issue 7564). With sync_interval set to always, publishes are
  slower but survive the power failure.
servers: 5
config: {sync_interval: always}
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5}]
workload: [{publish: {to: jepsen.0, rate: 20/s, publishers: 15}}]
timeline:
  - at: 60s
    power off: {target: all, within: 1s}
  - {after: 10s, start: all}
run for: 2m
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
