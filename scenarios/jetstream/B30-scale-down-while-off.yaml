scenario: A stream scales down while one of its servers is stopped
about: The server deletes its replica when it returns.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, messages: 10 x 100B}]
timeline:
  - {at: 1s, stop: n3}
  - {after: 2s, run: nats stream edit ORDERS --replicas 1 --force}
  - {when: ORDERS has 1 replicas, within: 30s}
  - {after: 5s, start: n3}
  - {after: 15s, show: nats stream info ORDERS}
expect: [ORDERS has at least 10 messages, n3 holds no replica]
