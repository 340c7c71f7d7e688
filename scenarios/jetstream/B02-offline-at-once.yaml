scenario: A server that shuts down gracefully is reported offline immediately
about: A server announces a graceful shutdown to the others. Compare B03-crash-is-noticed-late.
servers: 5
meta leader: n1
timeline:
  - {at: 1s, stop: n5}
  - {when: n5 is offline, within: 1s}
  - show: nats server report jetstream
  - {after: 5s, start: n5}
  - {when: n5 is online, within: 2s}
  - {after: 10s, show: nats server report jetstream}
  - run: nats server list
    expect: ['output of last command contains: n5']
expect: [no violations]
