scenario: Bit flips in the snapshots of a minority
about: >-
  From the Jepsen analysis of NATS 2.12.1 (nats-server issue 7556). A server that cannot read its snapshot continues
  and votes with its log alone. If the meta group snapshot is unreadable, the server treats its streams as orphans and
  deletes them.
server: 2.12.1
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
allow: [S1, S2, S4, S5, D2, D4, D5, D6, H1, H3, M1, M2, M4, M5, L1, L2]
expect: [jepsen-stream has a leader]
