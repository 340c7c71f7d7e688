scenario: A stream that does not fit in the local cluster is placed in another
about: >-
  Three clusters have 2 GiB per server. A request that names the full cluster fails. Without a placement the stream
  overflows to another cluster, and a smaller stream still fits in the local one.
clusters:
  - {name: C1, servers: [{name: a1, max_file: 2GiB}, {name: a2, max_file: 2GiB}, {name: a3, max_file: 2GiB}]}
  - {name: C2, servers: [{name: b1, max_file: 2GiB}, {name: b2, max_file: 2GiB}, {name: b3, max_file: 2GiB}]}
  - {name: C3, servers: [{name: c1, max_file: 2GiB}, {name: c2, max_file: 2GiB}, {name: c3, max_file: 2GiB}]}
timeline:
  - {at: 1s, run: nats stream add FOO --subjects foo --replicas 2 --max-bytes 2GB --defaults, note: leaves one server of C1 empty}
  - after: 12s
    run: nats stream add BAR --subjects bar --replicas 3 --max-bytes 2GB --cluster C1 --defaults
    expect: [command fails: no suitable peers for placement]
  - {run: nats stream add BAR --subjects bar --replicas 3 --max-bytes 2GB --defaults}
  - {after: 12s, run: nats stream add BAZ --subjects baz --replicas 3 --max-bytes 2GB --defaults}
  - {after: 12s, run: nats stream add DLC --subjects dlc --replicas 1 --max-bytes 2GB --defaults}
expect: [cluster C1 holds 1 replicas, cluster C2 holds 1 replicas, cluster C3 holds 1 replicas]
