scenario: Servers crash between two writes, and no acknowledged message is lost
about: >-
  A crash point kills a process between two disk operations. A leader that crashes after appending a message has not
  replicated it, so the client retries with the next leader. A persisted vote stays valid after a restart.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 50/s, publishers: 3}}]
timeline:
  - {at: 5s, kill: {target: n1, during: after wal append}, as: first}
  - {when: ORDERS leader changed, within: 20s}
  - {after: 5s, start: $first}
  - {when: ORDERS is current, within: 60s}
  - {after: 1s, kill: {target: leader of ORDERS, during: after commit applied, occurrence: 10}, for: 20s}
  - {after: 0s, kill: {target: one follower of ORDERS, during: after vote written}, for: 30s}
expect: [lost: 0, 'replicas of ORDERS: equal']
