scenario: A limit on replicated streams and consumers
about: >-
  With max_ha_assets set to 2, the third replicated stream is rejected, and so is another durable consumer. An
  ephemeral consumer has no Raft group and is accepted.
servers: 3
config: {max_ha_assets: 2}
timeline:
  - {at: 1s, run: nats stream add S0 --subjects s0 --replicas 1 --defaults}
  - {after: 12s, run: nats stream add S1 --subjects s1 --replicas 3 --defaults}
  - {after: 12s, run: nats stream add S2 --subjects s2 --replicas 3 --defaults}
  - after: 12s
    run: nats stream add S3 --subjects s3 --replicas 3 --defaults
    expect: [command fails: miscellaneous issue]
  - {run: nats stream rm S1 --force}
  - {after: 12s, run: nats consumer add S2 DUR1 --pull --ack explicit --deliver all --defaults}
  - after: 12s
    run: nats consumer add S2 DUR2 --pull --ack explicit --deliver all --defaults
    expect: [command fails: 10023]
  - {run: nats consumer add S2 --ephemeral --pull --ack explicit --deliver all --defaults}
expect: [S2 is current]
