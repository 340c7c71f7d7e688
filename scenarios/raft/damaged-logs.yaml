scenario: Corrupt Raft logs are truncated and restored from other peers
about: >-
  A server detects an unreadable record only at startup. It truncates the log there and continues to vote with the
  shorter log (NATS initRaftNode; nats-server issue 7549). Nothing is lost while a majority has the entries. Bit
  flips, truncation and misdirected writes have the same effect.
servers: 5
streams: [{name: ORDERS, subjects: [orders.>], replicas: 5, leader: n1}]
workload: [{publish: {to: orders.new, rate: 50/s}}]
disk: {budget: recoverable}   # never corrupt a majority
timeline:
  - {at: 5s, flip bits: {servers: n4, file: raft log}}
  - {truncate: {servers: n5, file: raft log}}
  - {misdirect: {servers: n3, file: raft log}, note: exceeds the disk fault budget}
  - {after: 1s, kill: [n4, n5], for: 2s}
  - {when: ORDERS is current, within: 60s}
  - {after: 5s, misdirect: {servers: n3, file: raft log}, note: now within the budget}
  - {after: 1s, kill: n3, for: 2s}
  - {when: ORDERS is current, within: 60s}
expect: [lost: 0, 'replicas of ORDERS: equal']
