scenario: A stream moves to another cluster
about: >-
  During the move the stream has twice as many peers. At the end its leader, replicas and consumers are all in the new
  cluster.
clusters: [{name: C1, servers: 3}, {name: C2, servers: 3}]
streams:
  - {name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1-c1, n2-c1, n3-c1], messages: 50 x 100B, consumers: [{name: FULL}, {name: ONE, replicas: 1}]}
timeline:
  - {at: 1s, run: nats stream edit ORDERS --cluster C2 --force}
  - {run: nats stream edit ORDERS --cluster C1 --force, expect: [command fails: 10124]}
  - {show: nats stream info ORDERS}
  - {when: ORDERS has 3 replicas and n1-c1 holds no replica and n2-c1 holds no replica and n3-c1 holds no replica and ORDERS is current, within: 120s}
  - {show: nats stream info ORDERS}
  - {show: nats consumer info ORDERS ONE}
expect: [ORDERS has at least 50 messages, replicas of ORDERS: equal, ORDERS > FULL has 3 replicas, ORDERS > ONE has 1 replicas]
