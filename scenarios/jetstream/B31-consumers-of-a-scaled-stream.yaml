scenario: Consumers follow their stream from five replicas to three
about: >-
  Consumers that inherit the replica count scale down with the stream. Consumers configured with three replicas or one
  keep that count.
servers: 5
streams:
  - name: ORDERS
    subjects: [orders.>]
    replicas: 5
    messages: 50 x 100B
    consumers: [{name: DUR, ack: explicit}, {name: R1, ack: explicit, replicas: 1}, {name: R3, ack: explicit, replicas: 3}]
timeline:
  - {at: 1s, run: nats stream edit ORDERS --replicas 3 --force}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - {after: 5s, show: nats consumer report ORDERS}
allow: [S1, S2, S4, S5, L2]
expect: [ORDERS > DUR has 3 replicas, ORDERS > R1 has 1 replicas, ORDERS > R3 has 3 replicas]
