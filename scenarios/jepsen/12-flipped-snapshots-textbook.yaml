scenario: Bit flips in snapshots with the textbook profile
about: A peer that detects a corrupt snapshot does not count toward a quorum until the other peers have restored it.
server: textbook
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5}]
run for: 4m
workload: [{publish: {to: jepsen.0, rate: 10/s, publishers: 5}}]
timeline:
  - {at: 145s, api: {subject: $JS.API.STREAM.CREATE.LATER, body: {name: LATER, subjects: [later], num_replicas: 3}}, note: adds an entry after the snapshot}
  - {at: 150s, flip bits: {servers: minority, file: raft snapshot}, as: damaged}
  - flip bits: {servers: $damaged, file: meta snapshot}
  - {after: 1s, kill: all}
  - {after: 2s, start: all}
expect: ['lost: 0', 'replicas of jepsen-stream: equal']
