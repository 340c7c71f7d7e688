scenario: Bit flips in the message files of a minority
about: >-
  From the Jepsen analysis of NATS 2.12.1 (nats-server issue 7549). A server that starts with a corrupt file keeps the
  records before the corruption, and replicas are not compared. Clients miss the lost messages once that server
  becomes the leader.
server: 2.12.1
servers: 5
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5}]
workload: [{publish: {to: jepsen.0, rate: 20/s, size: 256KiB, publishers: 5}}]   # several files of 8 MiB
timeline:
  - {at: 20s, flip bits: {servers: minority, file: message blocks}}
  - {after: 1s, kill: all}
  - {after: 2s, start: all}
  - {when: jepsen-stream is current, within: 5m}
  - {after: 5s, api: {subject: $JS.API.STREAM.LEADER.STEPDOWN.jepsen-stream}}
  - {after: 5s, api: {subject: $JS.API.STREAM.LEADER.STEPDOWN.jepsen-stream}}
allow: [S1, S2, S4, S5, D2, D4, D5, D6, H1, H3, L1, L2]
expect: [jepsen-stream has a leader]
