scenario: A crashed server loses its leaderships in seconds but is reported offline only after minutes
about: >-
  A silent server is marked offline when its last statistics message is older than 150 s. Servers check this every 90
  s.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
timeline:
  - {at: 1s, kill: n1}
  - {when: ORDERS leader changed, within: 20s}
  - {after: 12s, show: nats stream info ORDERS, expect: ['output of last command contains: n1, outdated, not seen']}
  - {at: 145s, mark: not yet reported offline, expect: [n1 is online]}
  - {when: n1 is offline, within: 240s}
  - {show: nats stream info ORDERS}
run for: 260s
settle: {leave down: n1}
expect: [n1 is offline, ORDERS has a leader]
