scenario: Ephemeral consumers are placed on online servers
about: An ephemeral consumer has one replica, on an online server that hosts its stream.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, messages: 10 x 100B}]
timeline:
  - {at: 1s, stop: n3}
  - {when: ORDERS has a leader and n3 is offline, within: 30s}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {run: nats consumer add ORDERS --ephemeral --pull --deliver all --ack explicit --defaults}
  - {show: nats consumer report ORDERS, expect: [n3 holds 1 replicas]}
expect: [ORDERS is current]
