scenario: A leader can receive but cannot send
about: The followers elect a new leader. The old leader receives its messages and becomes a follower.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 50/s, publishers: 3}}]
timeline:
  - {at: 5s, isolate: {target: n1, direction: from, clients: keep}}
  - {when: ORDERS leader changed, within: 20s}
  - {after: 10s, heal: all}
  - {when: ORDERS is current, within: 120s}
expect: ['lost: 0', 'replicas of ORDERS: equal']
