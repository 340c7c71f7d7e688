scenario: Two of three servers are observers in the meta group
about: Observers replicate the log but never campaign, so the third server becomes the leader.
servers: 3
meta leader: n1
timeline:
  - {at: 1s, observe: [n1, n2], for: 60s}
  - {when: meta leader is n3, within: 30s}
  - {after: 1s, run: nats stream add ORDERS --subjects orders.> --replicas 3 --defaults}
  - after: 1s
    run: nats server cluster step-down --force
    expect: [command fails]
expect: [ORDERS is current]
