scenario: The only replica cannot be removed when no other server is eligible
about: The request fails with error 10075 and the stream is unchanged.
servers: [{name: n1, tags: [big]}, n2, n3]
streams: [{name: ONE, subjects: [one.>], replicas: 1, placement: {tags: [big]}, messages: 10 x 100B}]
timeline:
  - {at: 1s, run: nats stream cluster peer-remove ONE n1 --force, expect: [command fails: 10075]}
expect: [ONE has at least 10 messages, ONE has 1 replicas]
