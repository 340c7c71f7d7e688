scenario: An R3 stream can be created with one of three servers down, but not with two
about: With two servers down, the meta leader still responds for a while but has too few peers for the placement.
servers: 3
meta leader: n1
timeline:
  - {at: 1s, stop: n3}
  - after: 2s
    run: nats stream add ONE --subjects one.> --replicas 3 --defaults
  - {when: ONE has a leader, within: 10s}
  - {stop: n2}
  - after: 100ms
    run: nats stream add TWO --subjects two.> --replicas 3 --defaults
    expect: ['command fails: no suitable peers for placement, peer offline']
  - {start: [n2, n3]}
  - {when: ONE is current, within: 60s}
expect: [ONE has 3 replicas, replicas of ONE: equal]
