scenario: One stream fills the servers
about: >-
  Each server may store 2 MiB in files. A stream without limits uses all of it, and its leader steps down without a
  successor. Other file streams lose their leaders at their next publish, and so do idle consumers. The streams
  recover when messages expire. Observed on three real 2.14.5 servers.
servers: [{name: n1, max_file: 2MiB}, {name: n2, max_file: 2MiB}, {name: n3, max_file: 2MiB}]
meta leader: n1
streams:
  - {name: LOGS, subjects: [logs.>], replicas: 3, leader: n2, max_age: 40s}
  - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n3}
  - {name: SESSIONS, subjects: [sessions.>], replicas: 3, storage: memory}
workload:
  - publish: {to: logs.new, rate: 50/s, size: 10000B, to time: 10s, retry: 0}
timeline:
  - {at: 6s, run: nats req logs.new hello --raw, expect: ['output of last command contains: No responders']}
  - {run: nats req orders.new hello --raw, expect: ['output of last command contains: insufficient resources']}
  - {after: 10ms, run: nats req orders.new hello --raw, expect: ['output of last command contains: No responders']}
  - {run: nats req sessions.new hello --raw, expect: ['output of last command contains: "seq":1']}
  - {after: 10s, show: nats stream report}
  - {when: ORDERS has a leader and LOGS has a leader, within: 60s}
  - {run: nats req orders.new hello --raw, expect: ['output of last command contains: "seq":1']}
