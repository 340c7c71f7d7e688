scenario: A server in lame duck mode gives up its leaderships and receives no new streams
about: The server transfers its leaderships and is reported offline to the other servers.
servers: 4
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n1}]
timeline:
  - {at: 1s, lame duck: n1}
  - {when: n1 is offline, within: 2s}
  - {when: ORDERS leader changed, within: 10s}
  - {run: nats stream add R1 --subjects r1 --replicas 1 --defaults}
  - {run: nats stream add R2 --subjects r2 --replicas 1 --defaults}
  - {run: nats stream add R3 --subjects r3 --replicas 1 --defaults}
  - {run: nats stream add R4 --subjects r4 --replicas 1 --defaults}
  - {when: R1 has a leader and R4 has a leader and n1 holds 1 replicas, within: 10s}
  - {show: nats server report jetstream}
settle: {leave down: n1}
expect: [R1 has a leader]
