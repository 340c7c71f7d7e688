scenario: A single power failure loses acknowledged messages
about: >-
  From the Jepsen analysis of NATS 2.12.1 (nats-server issue 7567). One server loses its unsynced writes and forms a
  quorum with two servers that were paused. They elect a leader that lacks acknowledged messages.
server: 2.12.1
servers: 5
config: {sync_interval: 30s, ping_interval: 5s}   # n3 must sync once, or its empty log restricts its vote
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5, leader: n4}]
workload: [{publish: {to: jepsen.0, rate: 20/s, publishers: 15}}]
timeline:
  - {at: 30s, pause: [n1, n2], note: n4 closes its routes to them after 10 to 15 s}
  - {after: 30s, power off: n3, note: n3 n4 n5 acknowledged 30 s of messages}
  - {after: 0s, pause: [n4, n5]}
  - {after: 0s, resume: [n1, n2]}
  - {after: 0s, start: n3}
  - {after: 30s, resume: all}
allow: [S4, S5, D2, D5, D6, H1, M1]
expect: [lost > 0]
show: [nats stream info jepsen-stream]
