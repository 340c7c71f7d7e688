scenario: A 3 s stall delays messages, and a 20 s stall causes an election
about: >-
  Clogging, as in FoundationDB's simulator, delays messages without dropping them. Followers campaign after 4 to 9 s
  without a message from the leader.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 100/s, publishers: 3}}]
timeline:
  - {at: 5s, clog: n1, for: 3s}
  - {at: 15s, mark: the short stall has ended, expect: [ORDERS leader changed: 0]}
  - {after: 0s, clog: n1, for: 20s}
  - {after: 40s, mark: the long stall has ended, expect: [ORDERS leader changed: 1, ORDERS is current]}
expect: [lost: 0, replicas of ORDERS: equal]
