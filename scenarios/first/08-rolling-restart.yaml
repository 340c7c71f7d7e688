scenario: Rolling restart without losing quorum
about: A server in lame duck mode transfers its leaderships before it exits.
servers: 3
streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 3}
  - {name: EVENTS, subjects: [events.>], replicas: 3, storage: memory}
workload:
  - publish: {to: orders.new, rate: 100/s}
  - publish: {to: events.new, rate: 100/s}
timeline:
  - {at: 10s, lame duck: n1}
  - {after: 20s, restart: n1}
  - {when: ORDERS is current and EVENTS is current, within: 60s}
  - {after: 5s, lame duck: n2}
  - {after: 20s, restart: n2}
  - {when: ORDERS is current and EVENTS is current, within: 60s}
  - {after: 5s, lame duck: n3}
  - {after: 20s, restart: n3}
expect: [lost: 0, publish errors: <= 30]
