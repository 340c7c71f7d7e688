scenario: The preferred leader of a new stream is always online
about: >-
  The meta leader chooses an online server as the preferred leader, so each stream has a leader without waiting for an
  election timeout.
servers: 3
meta leader: n1
timeline:
  - {at: 1s, stop: n3}
  - {when: n3 is offline, within: 1s}
  - {run: nats stream add S1 --subjects s1 --replicas 3 --defaults}
  - {when: S1 has a leader, within: 1s}
  - {run: nats stream add S2 --subjects s2 --replicas 3 --defaults}
  - {when: S2 has a leader, within: 1s}
  - {run: nats stream add S3 --subjects s3 --replicas 3 --defaults}
  - {when: S3 has a leader, within: 1s}
  - {run: nats stream add S4 --subjects s4 --replicas 3 --defaults}
  - {when: S4 has a leader, within: 1s}
  - {run: nats stream add S5 --subjects s5 --replicas 3 --defaults}
  - {when: S5 has a leader, within: 1s}
expect: [n3 holds 5 replicas, S1 is current, S5 is current]
