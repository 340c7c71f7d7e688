scenario: A replica of a stream with consumers is removed
about: Durable consumers move to the same replacement server. An ephemeral consumer on the removed server is deleted.
servers: 5
streams:
  - name: ORDERS
    subjects: [orders.>]
    replicas: 3
    placed on: [n1, n2, n3]
    leader: n1
    messages: 100 x 100B
    consumers: [{name: PULL, ack: explicit}]
timeline:
  - at: 1s
    api: {subject: $JS.API.STREAM.PEER.REMOVE.ORDERS, body: {peer: absent}}
    expect: ['output of last command contains: 10040']
  - api:
      subject: $JS.API.CONSUMER.CREATE.ORDERS.PASSING
      body: {stream_name: ORDERS, config: {name: PASSING, ack_policy: explicit, deliver_policy: all, replay_policy: instant, inactive_threshold: 300000000000}}
  - {when: ORDERS > PASSING has a leader, within: 5s}
  - {run: 'nats stream cluster peer-remove ORDERS ${leader of ORDERS > PASSING} --force'}
  - after: 5s
    api: {subject: $JS.API.CONSUMER.INFO.ORDERS.PASSING}
    expect: ['output of last command contains: 10014']
expect: ['replicas of ORDERS: equal', ORDERS has 3 replicas, ORDERS is current, ORDERS > PULL has 3 replicas, ORDERS > PULL is current]
