scenario: Storage reservations are spread until the servers are full
about: Five servers have 2 GiB each. Five R2 streams of 1 GiB fit, and the sixth does not.
servers:
  - {name: n1, max_file: 2GiB}
  - {name: n2, max_file: 2GiB}
  - {name: n3, max_file: 2GiB}
  - {name: n4, max_file: 2GiB}
  - {name: n5, max_file: 2GiB}
timeline:
  - {after: 11s, run: nats stream add S1 --subjects s1 --replicas 2 --max-bytes 1073741824 --defaults}
  - {after: 11s, run: nats stream add S2 --subjects s2 --replicas 2 --max-bytes 1073741824 --defaults}
  - {after: 11s, run: nats stream add S3 --subjects s3 --replicas 2 --max-bytes 1073741824 --defaults}
  - {after: 11s, run: nats stream add S4 --subjects s4 --replicas 2 --max-bytes 1073741824 --defaults}
  - {after: 11s, run: nats stream add S5 --subjects s5 --replicas 2 --max-bytes 1073741824 --defaults}
  - after: 11s
    run: nats stream add S6 --subjects s6 --replicas 2 --max-bytes 1073741824 --defaults
    expect: [command fails: insufficient storage]
expect: [S5 has a leader]
