scenario: All servers are killed immediately after a stream is created
about: The stream exists after the restart.
servers: 3
timeline:
  - {at: 1s, run: nats stream add ORDERS --subjects orders.> --replicas 3 --defaults}
  - {kill: all}
  - {after: 1s, start: all}
  - {when: ORDERS is current, within: 60s}
expect: [ORDERS has 3 replicas]
