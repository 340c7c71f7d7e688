scenario: A sourcing stream misses a message published during its leader change
about: >-
  Observed on real 2.14.5 servers in 12 of 12 cases. A new leader resumes after the newest stored message from each
  source. If all of those were purged or expired, it resumes from the timestamp of the stream's own last message, and
  skips older messages that it has not sourced yet.
servers: 3
streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 3}
  - {name: ALL, subjects: [notes.>], sources: [ORDERS], replicas: 3}
timeline:
  - {at: 1s, run: nats publish orders.new one --jetstream --quiet}
  - {after: 1s, run: nats stream purge ALL --force}
  - {step-down: ALL}
  - {after: 100ms, run: nats publish orders.new two --jetstream --quiet}
  - {run: nats publish notes.new remark --jetstream --quiet}
  - {after: 1s, run: nats publish orders.new three --jetstream --quiet}
  - {after: 1s, show: nats stream subjects ALL --json, expect: ['output of last command contains: "orders.new": 1']}
