scenario: An R3 consumer loses its position when its stream scales down
about: >-
  Also observed on real 2.14.5 servers (2 of the 5 cases in which one old replica remained). The stream scales from
  five replicas to three, and a consumer with its own replica count is assigned to the remaining servers. Two new
  replicas can elect a leader without the old one and restart from the first message.
servers: 5
seed: 44
streams:
  - name: ORDERS
    subjects: [orders.>]
    replicas: 5
    messages: 50 x 100B
    consumers: [{name: R3, ack: explicit, replicas: 3}]
workload: [{name: reader, consume: {stream: ORDERS, consumer: R3}}]
timeline:
  - {at: 5s, stop workload: reader}
  - at: 6s
    show: nats consumer info ORDERS R3
    expect: ['output of last command contains: Consumer sequence: 50']
  - {run: nats stream edit ORDERS --replicas 3 --force}
  - after: 15s
    show: nats consumer info ORDERS R3
    expect: ['output of last command contains: Consumer sequence: 0']
allow: [S1, S2, S4, S5, L2, C1]
