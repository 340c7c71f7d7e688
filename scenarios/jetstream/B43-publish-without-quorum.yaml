scenario: A message accepted without a quorum is discarded
about: >-
  The next leader assigns the sequence number of the unacknowledged message to a new message, and the old leader
  truncates its log.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
timeline:
  - {at: 1s, kill: [n2, n3]}
  - {show: nats request orders.new first --timeout 1s}
  - {kill: n1}
  - {after: 1s, start: [n2, n3]}
  - {when: ORDERS has a leader, within: 60s}
  - {after: 1s, run: nats request orders.new second, expect: ['output of last command contains: "seq":1']}
  - {start: n1}
  - {when: ORDERS is current, within: 60s}
expect: [replicas of ORDERS: equal]
