scenario: A replacement replica stays in the same zone
about: >-
  Nine servers are spread over three zones. With unique_tag, each of five replacements comes from the zone of the
  removed replica. Invariant M3 checks this.
config: {unique_tag: 'az:'}
servers:
  - {name: a1, tags: ['az:a']}
  - {name: a2, tags: ['az:a']}
  - {name: a3, tags: ['az:a']}
  - {name: b1, tags: ['az:b']}
  - {name: b2, tags: ['az:b']}
  - {name: b3, tags: ['az:b']}
  - {name: c1, tags: ['az:c']}
  - {name: c2, tags: ['az:c']}
  - {name: c3, tags: ['az:c']}
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [a1, b1, c1], leader: a1}]
timeline:
  - {at: 1s, run: 'nats stream cluster peer-remove ORDERS ${one follower of ORDERS} --force'}
  - {after: 1s, mark: replaced}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - {run: 'nats stream cluster peer-remove ORDERS ${one follower of ORDERS} --force'}
  - {after: 1s, mark: replaced}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - {run: 'nats stream cluster peer-remove ORDERS ${one follower of ORDERS} --force'}
  - {after: 1s, mark: replaced}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - {run: 'nats stream cluster peer-remove ORDERS ${one follower of ORDERS} --force'}
  - {after: 1s, mark: replaced}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - {run: 'nats stream cluster peer-remove ORDERS ${one follower of ORDERS} --force'}
  - {after: 1s, mark: replaced}
  - {when: ORDERS has 3 replicas and ORDERS is current, within: 60s}
  - {show: nats stream info ORDERS}
expect: [ORDERS has 3 replicas]
