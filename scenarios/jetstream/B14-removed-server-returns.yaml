scenario: A removed server restarts and rejoins
about: The server rejoins the meta group after it has caught up.
servers: 5
meta leader: n1
timeline:
  - {at: 1s, stop: n5}
  - {after: 2s, run: nats server cluster peer-remove n5 --force}
  - {after: 1s, show: nats server report jetstream}
  - {start: n5}
  - after: 30s
    show: nats server report jetstream
    expect: ['output of last command contains: n5']
expect: [meta is current]
