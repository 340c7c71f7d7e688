scenario: The meta leader steps down to a chosen server
about: >-
  The successor is chosen by cluster, name or tag. Requests for an unknown target, or for the current leader, fail.
clusters: [{name: C1, servers: 3}, {name: C2, servers: [{name: w1, tags: [ssd]}, w2, w3]}]
meta leader: n1-c1
timeline:
  - {at: 1s, run: nats server cluster step-down --cluster C2 --force}
  - {when: meta leader changed, within: 20s}
  - {after: 2s, run: nats server cluster step-down --host n2-c1 --force}
  - {when: meta leader is n2-c1, within: 20s}
  - {after: 2s, run: nats server cluster step-down --cluster C9 --force, expect: [command fails]}
  - {run: nats server cluster step-down --host absent --force, expect: [command fails]}
  - {run: nats server cluster step-down --host n2-c1 --force, expect: [command fails]}
  - {run: nats server cluster step-down --tags ssd --force}
  - {when: meta leader is w1, within: 20s}
expect: [meta leader is w1]
