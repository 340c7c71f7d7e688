scenario: A server that starts with its clock two hours ahead expires messages early
about: >-
  Each replica expires messages by its own wall clock, including at startup (NATS expireMsgsOnRecover). Replicas are
  not compared, so the stream appears empty once that server is the leader. Derived from the server's source; not
  observed on a real cluster.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, max_age: 1h}]
workload: [{publish: {to: orders.new, rate: 10/s}, to time: 20s}]
timeline:
  - {at: 30s, clock: {target: n2, jump: 2h}, for: 1m}
  - {after: 1s, restart: n2}
  - {when: ORDERS is current, within: 30s}
  - {at: 80s, run: nats stream cluster step-down ORDERS --preferred n2, expect: [ORDERS leader is n2]}
  - {show: nats stream state ORDERS, expect: ['output of last command contains: Messages: 0']}
run for: 2m
allow: [D2, D5]
