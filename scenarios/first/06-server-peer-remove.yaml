scenario: n4 fails and is removed from the cluster
about: An operator removes a permanently failed server, and the meta leader places its replicas on other servers.
servers: 5
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n2, n3, n4]}]
timeline:
  - {at: 10s, power off: n4}
  - {at: 30s, run: nats server cluster peer-remove n4 --force}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 120s}
  - {after: 1m, start: n4, note: returns with the same name and stale data}
expect: [no violations, n4 holds no replica]
