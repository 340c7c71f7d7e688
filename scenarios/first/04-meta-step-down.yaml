scenario: The meta leader moves to n2 before maintenance
about: An operator transfers meta leadership to a chosen server (nats-server issue 4079).
servers: 3
meta leader: n1
timeline:
  - at: 5s
    run: nats server cluster step-down --host n2 --force
    expect: [output of last command contains: 'New leader elected "n2"']
  - show: nats server report jetstream
expect: [meta leader changed: 1]
