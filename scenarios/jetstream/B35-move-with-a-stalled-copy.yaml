scenario: A stream move stalls during catch-up
about: >-
  Two of the new servers are isolated while they catch up. Leadership stays in the old cluster, and the move completes
  when they return.
clusters: [{name: C1, servers: 3}, {name: C2, servers: 3}]
meta leader: n1-c1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1-c1, n2-c1, n3-c1], leader: n1-c1, messages: 20000 x 100B}]
timeline:
  - {at: 1s, run: nats stream edit ORDERS --cluster C2 --force}
  - {after: 2s, isolate: [n2-c2, n3-c2], for: 30s}
  - after: 10s
    show: nats stream info ORDERS
    expect: [ORDERS leader is n1-c1, 'output of last command contains: operations behind']
  - {after: 15s, mark: two of three new replicas are unreachable, expect: [ORDERS leader is n1-c1]}
  - {when: ORDERS has 3 replicas and cluster C1 holds no replica and ORDERS is current, within: 120s}
expect: [ORDERS has at least 20000 messages, 'replicas of ORDERS: equal']
