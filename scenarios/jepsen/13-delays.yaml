scenario: Random latency, bandwidth limits, packet loss and stalls
about: The delay faults of the Jepsen analysis of NATS 2.12.1. Delays cause elections and retries, but no data loss.
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5}]
workload: [{publish: {to: jepsen.0, rate: 10/s, publishers: 5}}]
nemesis: {faults: [slow, clog, swizzle], every: 5s, targets: [one, minority, majority], most at once: 5}
run for: 3m
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
