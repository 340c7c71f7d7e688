scenario: A key-value bucket is read while it has no leader
about: >-
  Replicas respond to direct gets. Every nats kv command first requests the bucket's stream info, which needs the
  leader; an application does that only once.
servers: 3
streams:
  - {name: KV_CFG, subjects: [$KV.CFG.>], replicas: 3, leader: n3, max_msgs_per_subject: 5, allow_direct: true}
timeline:
  - run: nats kv put CFG port 4222
  - run: nats kv watch CFG
  - {after: 1s, kill: leader of KV_CFG, as: victim}
  - {run: nats kv get CFG port --timeout 1s, expect: [command fails: deadline exceeded]}
  - {run: nats request $JS.API.DIRECT.GET.KV_CFG.$KV.CFG.port '', note: the request of an application that has already bound the bucket}
  - {when: KV_CFG leader changed, within: 20s}
  - run: nats kv put CFG port 4223
  - {after: 30s, start: $victim}
  - {after: 5s, run: nats kv history CFG port}
expect:
  - new leader of KV_CFG within: 20s
  - replicas of KV_CFG: equal
show: [nats kv info CFG]
