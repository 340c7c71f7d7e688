scenario: A consumer continues with three of five replicas after a crash
about: >-
  Observed on real 2.14.5 servers. A stream and its consumer scale to three replicas and back to five. All servers are
  killed before the consumer's group writes another entry. Its log records the scale-down but not the scale-up, so the
  next leader uses three peers, although the meta group assigns five. This lasts until the stream is edited again.
servers: 5
seed: 3
streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 5, messages: 10 x 100B, consumers: [{name: WORK}]}
timeline:
  - {at: 1s, run: nats consumer next ORDERS WORK}
  - {after: 1s, restart: all}
  - {after: 15s, run: nats stream edit ORDERS --replicas 3 --force}
  - {after: 2s, run: nats stream edit ORDERS --replicas 5 --force}
  - {run: nats stream add LATER --subjects later --defaults}
  - {after: 5s, show: nats consumer report ORDERS, expect: ['output of last command contains: n1, n2*, n3, n4, n5']}
  - {kill: all}
  - {after: 1s, start: all}
  - {after: 5m, show: nats consumer report ORDERS, expect: ['output of last command contains: n2, n3*, n5 ']}
  - {run: nats stream edit ORDERS --replicas 3 --force}
  - {after: 10s, run: nats stream edit ORDERS --replicas 5 --force}
  - {after: 10s, show: nats consumer report ORDERS, expect: ['output of last command contains: n1, n2*, n3, n4, n5']}
allow: [L2, M2]
