scenario: An R2 stream loses one replica, and the meta group loses two of three peers
about: Two replicas tolerate no failure. A meta group of three tolerates one.
servers: 3
meta leader: n1
streams:
  - {name: PAIR, subjects: [pair.>], replicas: 2, placed on: [n1, n2], leader: n1, consumers: [{name: D}]}
timeline:
  - {at: 1s, stop: n2}
  - {when: PAIR has no leader and PAIR > D has no leader, within: 30s}
  - after: 1s
    api: {subject: $JS.API.CONSUMER.INFO.PAIR.D}
    expect: ['output of last command contains: 10008']
  - {stop: n3}
  - {when: meta has no leader, within: 30s}
  - run: nats stream add LATE --subjects late.> --defaults
    expect: [command fails: 10008]
  - {start: all}
  - {when: meta has a leader and PAIR is current and PAIR > D is current, within: 60s}
expect: [no violations]
