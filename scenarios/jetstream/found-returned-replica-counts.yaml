scenario: A replaced replica rejoins and raises the quorum size
about: >-
  Also observed on real 2.14.5 servers. The replica of a dead server is replaced. The server returns and requests a
  catch-up before it learns of its removal, which makes it a fourth peer of the Raft group. Two of the three assigned
  replicas are then no longer a quorum. The extra peer appears in `nats server request raft`, but not in the stream
  info.
servers: 5
seed: 1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n1}]
meta leader: n5
workload: [{publish: {to: orders.new, rate: 20/s}}]
timeline:
  - {at: 70s, kill: n3}
  - {after: 5s, run: nats stream cluster peer-remove ORDERS n3 --force}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - {start: n3}
  - {after: 20s, kill: n2}
  - {after: 40s, show: nats stream info ORDERS, expect: [ORDERS has no leader]}
allow: [L1, L2, M2]
