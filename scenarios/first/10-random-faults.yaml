scenario: Random faults that differ with each seed
about: >-
  Swarm testing (Groce et al., 2012): each seed enables a random subset of the fault types, which finds more bugs than
  enabling all of them. Try it with ./wavetank sweep FILE --seeds 1..500.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: WORK}]}]
workload:
  - publish: {to: orders.new, rate: 1/s}
  - consume: {stream: ORDERS, consumer: WORK}
nemesis: {faults: [kill, pause, partition, isolate, slow, stop, restart, lame duck, step-down], every: 3s}
run for: 5m
expect: [lost: 0]
