scenario: An operator steps down a stream leader and a consumer leader
about: A step-down transfers leadership in milliseconds, without waiting for an election timeout.
servers: 3
streams:
  - name: ORDERS
    subjects: [orders.>]
    replicas: 3
    consumers: [{name: WORK, ack: explicit}]
workload:
  - publish: {to: orders.new, rate: 50/s}
  - consume: {stream: ORDERS, consumer: WORK, ack: all}
timeline:
  - at: 5s
    run: nats stream cluster step-down ORDERS
    expect: [output of last command contains: New leader elected]
  - at: 15s
    run: nats consumer cluster step-down ORDERS WORK
    expect: [output of last command contains: New leader elected]
expect: [ORDERS leader changed: 1, lost: 0]
