scenario: An R2 stream scales to one replica while its leader is isolated
about: The stream has a leader after the partition heals.
servers: 3
meta leader: n1
streams: [{name: PAIR, subjects: [pair.>], replicas: 2, placed on: [n2, n3], leader: n3}]
timeline:
  - {at: 1s, isolate: n3}
  - {after: 1s, api: {subject: $JS.API.STREAM.UPDATE.PAIR, body: {name: PAIR, subjects: [pair.>], num_replicas: 1, storage: file, retention: limits}}}
  - {after: 20s, heal: all}
  - {when: PAIR has a leader and PAIR has 1 replicas, within: 60s}
expect: [PAIR has a leader]
