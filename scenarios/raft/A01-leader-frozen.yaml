scenario: A paused leader is replaced and steps down when it resumes
about: >-
  The followers elect a new leader after 4 to 9 s without heartbeats. The old leader steps down at the first message
  with a higher term.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 50/s, publishers: 3}}]
timeline:
  - {at: 5s, pause: n1}
  - {when: ORDERS leader changed, within: 12s}
  - {after: 20s, resume: n1}
  - {when: ORDERS is current, within: 60s}
expect: ['lost: 0', 'replicas of ORDERS: equal']
