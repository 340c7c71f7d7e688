scenario: Administration of a five-server cluster
about: >-
  Follows the NATS page "JetStream clustering administration": create a stream, view its reports, step down the
  stream, consumer and meta leaders, remove a failed server, and move a replica to another server.
clusters: [{name: C1, servers: 5}]
epoch: 2021-02-05T11:07:00Z
zone: Europe/Berlin

# In about 1% of the seeds the consumer reverts to an older peer set, as real servers can
# (docs/reference/known-differences.md).
allow: [M2]

streams:
  - {name: ORDERS_3, subjects: [orders3.>], replicas: 3}
  - {name: ORDERS_4, subjects: [orders4.>], replicas: 3}
  - {name: ORDERS_5, subjects: [orders5.>], replicas: 3}
  - {name: ORDERS_2, subjects: [orders2.>], replicas: 3, messages: 1385 x 9750B}
  - {name: ORDERS_0, subjects: [orders0.>], replicas: 3, messages: 1561 x 9300B}

timeline:
  # The initial state: the JetStream summary and the meta group
  - show: nats server report jetstream --user admin --password s3cr3t!

  # Creating clustered streams
  - run: nats stream add ORDERS --replicas 3
    answers: [orders.>, '', '', '', '', '', '', '', '', '', '', '', '']
  - {after: 2s, show: nats stream info ORDERS}
  - run: nats consumer add ORDERS NEW --pull --ack explicit --deliver all --replay instant --filter orders.new --max-deliver=-1 --max-pending 1000 --defaults

  # Viewing stream placement and statistics
  - {after: 2s, show: nats stream report}

  # Forcing stream and consumer leader election
  - after: 10s
    run: nats stream cluster step-down ORDERS
    expect: [output of last command contains: New leader elected]
  - run: nats consumer cluster step-down ORDERS NEW
    expect: [output of last command contains: New leader elected]

  # Viewing the cluster state
  - {after: 2s, show: nats server report jetstream --user admin --password s3cr3t!}
  - show: nats server report jetstream --user admin --password s3cr3t! --account APP
  - show: nats server req jetstream --user admin --password s3cr3t! --help
  - show: nats server req jetstream --user admin --password s3cr3t! --leader

  # Forcing meta group leader election
  - run: nats server cluster step-down --user admin --password s3cr3t!

  # Evicting a peer: n4-c1 stops permanently
  - {after: 2s, stop: 'n4-c1'}
  - after: 12s
    run: nats server cluster peer-remove n4-c1 --user admin --password s3cr3t!
    answers: ['y']
  - {when: n4-c1 holds no replica and ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - show: nats server report jetstream --user admin --password s3cr3t!

  # Removing a replica from a running server
  - run: nats stream cluster peer-remove ORDERS
    answers: ['${one follower of ORDERS}']
  - {after: 200ms, show: nats stream info ORDERS}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - show: nats stream info ORDERS

expect:
  - ORDERS has 3 replicas
  - n4-c1 holds no replica

settle: {leave down: n4-c1}
