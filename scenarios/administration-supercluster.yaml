scenario: Administration of a supercluster with two clusters of three servers
about: >-
  Reproduces the JetStream report on the NATS page "JetStream clustering administration": six streams in c1, and one
  server that is stopped for 9 seconds and misses two meta group entries.
clusters: [{name: c1, servers: 3}, {name: c2, servers: 3}]
epoch: 2021-02-05T13:32:00Z
zone: Europe/Berlin
meta leader: n1-c1

streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1-c1, consumers: [{name: C1}, {name: C2}, {name: C3}, {name: C4}]}
  - {name: ORDERS_3, subjects: [orders3.>], replicas: 3, leader: n1-c1, consumers: [{name: C1}, {name: C2}, {name: C3}, {name: C4}]}
  - {name: ORDERS_4, subjects: [orders4.>], replicas: 3, leader: n1-c1, consumers: [{name: C1}, {name: C2}, {name: C3}, {name: C4}]}
  - {name: ORDERS_5, subjects: [orders5.>], replicas: 3, leader: n3-c1, consumers: [{name: C1}, {name: C2}, {name: C3}, {name: C4}]}
  - {name: ORDERS_2, subjects: [orders2.>], replicas: 3, leader: n3-c1, messages: 1386 x 9650B, consumers: [{name: C1}, {name: C2}, {name: C3}, {name: C4}]}
  - {name: ORDERS_0, subjects: [orders0.>], replicas: 3, leader: n2-c1, messages: 1561 x 9250B, consumers: [{name: C1}, {name: C2}, {name: C3}, {name: C4}]}

timeline:
  # Delete one message from ORDERS_2, as on the page
  - api: {subject: $JS.API.STREAM.MSG.DELETE.ORDERS_2, body: {seq: 700}, as: app}
  - {after: 2s, show: nats stream report}
  - show: nats server report jetstream --user admin --password s3cr3t!

  # Stop n2-c1, then commit two meta entries without it
  - stop: n2-c1
  - after: 4s
    run: nats consumer add ORDERS D1 --pull --defaults
  - run: nats consumer add ORDERS D2 --pull --defaults
  - {after: 4500ms, show: nats server report jetstream --user admin --password s3cr3t!}
  - show: nats server req jetstream --user admin --password s3cr3t! --leader

  # Step down the meta leader
  - run: nats server cluster step-down --user admin --password s3cr3t!

  # Start n2-c1 and let it catch up
  - start: n2-c1
  - {when: ORDERS is current and meta is current, within: 60s}
  - show: nats server report jetstream --user admin --password s3cr3t!
  - show: nats stream info ORDERS
