scenario: An R1 consumer is unavailable while its server is down
about: The R3 stream stays available. Its R1 consumer is reported offline and cannot be updated.
servers: 3
meta leader: n1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, consumers: [{name: ONE, ack: explicit, replicas: 1}]}]
timeline:
  - {at: 1s, stop: 'leader of ORDERS > ONE', as: host}
  - {when: ORDERS has a leader and meta has a leader, within: 30s}
  - after: 1s
    api: {subject: $JS.API.CONSUMER.INFO.ORDERS.ONE}
    expect: ['output of last command contains: 10119']
  - api:
      subject: $JS.API.CONSUMER.CREATE.ORDERS.ONE
      body: {stream_name: ORDERS, config: {name: ONE, durable_name: ONE, ack_policy: explicit, deliver_policy: all, replay_policy: instant, num_replicas: 1, description: late}}
    expect: ['output of last command contains: 10119']
  - {run: nats pub orders.new hello}
  - {start: $host}
  - {when: ORDERS > ONE has a leader, within: 30s}
expect: [ORDERS is current]
