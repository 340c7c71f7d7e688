scenario: A leader without followers steps down
about: The leader commits nothing for 10 to 20 s, then steps down and publishes a quorum-lost advisory.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
timeline:
  - {at: 1s, kill: [n2, n3]}
  - {when: ORDERS has no leader, within: 25s}
  - {show: nats stream info ORDERS}
  - {start: [n2, n3]}
  - {when: ORDERS is current, within: 60s}
expect: [no violations]
