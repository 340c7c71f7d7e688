scenario: A removed replica has no replacement in its zone
about: >-
  Three servers are spread over three zones. The peer-remove fails with error 10075, but the stream continues with
  only two replicas.
config: {unique_tag: 'az:'}
servers: [{name: a, tags: ['az:a']}, {name: b, tags: ['az:b']}, {name: c, tags: ['az:c']}]
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [a, b, c], leader: a}]
timeline:
  - {at: 1s, run: nats stream cluster peer-remove ORDERS c --force, expect: [command fails: 10075]}
  - {after: 5s, show: nats stream info ORDERS}
expect: [ORDERS has 2 replicas, c holds no replica]
