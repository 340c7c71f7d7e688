scenario: Bit flips in message files with the textbook profile
about: A peer that detects corruption does not count toward a quorum until the other peers have restored it.
server: textbook
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5}]
workload: [{publish: {to: jepsen.0, rate: 20/s, size: 256KiB, publishers: 5}}]   # several files of 8 MiB
timeline:
  - {at: 20s, flip bits: {servers: minority, file: message blocks}}
  - {after: 1s, kill: all}
  - {after: 2s, start: all}
  - {after: 15s, api: {subject: $JS.API.STREAM.LEADER.STEPDOWN.jepsen-stream}}
  - {after: 5s, api: {subject: $JS.API.STREAM.LEADER.STEPDOWN.jepsen-stream}}
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
