scenario: Processes are killed repeatedly
about: >-
  From the Jepsen analysis of NATS 2.12.1. Killing a process loses no acknowledged message, because the page cache
  outlives the process.
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5}]
workload: [{publish: {to: jepsen.0, rate: 20/s, publishers: 5}}]
timeline:
  - {at: 5s, kill: leader of jepsen-stream, as: first}
  - {after: 10s, start: $first}
  - {after: 5s, kill: one}
  - {after: 5s, start: all}
  - {after: 10s, kill: all}
  - {after: 2s, start: all}
  - {when: jepsen-stream has a leader, within: 60s}
  - {after: 10s, kill: majority}
  - {after: 5s, start: all}
  - {when: jepsen-stream is current, within: 120s}
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
