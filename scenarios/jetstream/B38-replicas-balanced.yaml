scenario: Ten R3 streams on five servers
about: The servers with the fewest replicas receive the next ones, so each server ends with six.
servers: 5
timeline:
  - {at: 1s, run: nats stream add T1 --subjects t1 --replicas 3 --defaults}
  - {run: nats stream add T2 --subjects t2 --replicas 3 --defaults}
  - {run: nats stream add T3 --subjects t3 --replicas 3 --defaults}
  - {run: nats stream add T4 --subjects t4 --replicas 3 --defaults}
  - {run: nats stream add T5 --subjects t5 --replicas 3 --defaults}
  - {run: nats stream add T6 --subjects t6 --replicas 3 --defaults}
  - {run: nats stream add T7 --subjects t7 --replicas 3 --defaults}
  - {run: nats stream add T8 --subjects t8 --replicas 3 --defaults}
  - {run: nats stream add T9 --subjects t9 --replicas 3 --defaults}
  - {run: nats stream add T10 --subjects t10 --replicas 3 --defaults}
expect: [all holds 6 replicas]
