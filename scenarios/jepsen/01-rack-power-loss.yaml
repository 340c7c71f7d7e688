scenario: Coordinated power failure with the default sync interval
about: >-
  From the Jepsen analysis of NATS 2.12.1 (nats-server issue 7564). Acknowledged messages can remain in the page cache
  of every replica for up to two minutes.
seed: 1..5
servers: 5
config: {sync_interval: 2m}
streams: [{name: jepsen-stream, subjects: [jepsen.*], replicas: 5}]
workload: [{publish: {to: jepsen.0, rate: 20/s, publishers: 15}}]   # too slow to trigger a snapshot
timeline:
  - at: 60s
    power off: {target: all, within: 1s}
  - {after: 10s, start: all}
run for: 2m
allow: [S4, S5, D2, D5, D6, H1, M1]
expect: [lost > 0 in at least 90% of seeds, lost only in the 2m before F1]
