scenario: A consumer and a stream are deleted while a server is down
about: The server deletes its replicas when it returns.
servers: 3
streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1, messages: 20 x 100B, consumers: [{name: D}]}
  - {name: OLD, subjects: [old.>], replicas: 3, leader: n1, messages: 20 x 100B}
timeline:
  - {at: 1s, stop: n3}
  - {after: 2s, run: nats consumer rm ORDERS D --force}
  - {run: nats stream rm OLD --force}
  - {start: n3}
  - {when: ORDERS is current, within: 60s}
  - after: 5s
    show: nats server report jetstream
  - {run: nats stream add OLD --subjects old.> --replicas 3 --defaults}
  - {when: OLD is current, within: 30s}
expect: ['replicas of OLD: equal', 'replicas of ORDERS: equal']
