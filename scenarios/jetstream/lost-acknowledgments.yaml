scenario: Publish acknowledgments are lost, and no message is stored twice
about: >-
  A publisher that receives no acknowledgment cannot know whether the message was stored. These publishers retry after
  5 s with the same `Nats-Msg-Id`, and the stream deduplicates IDs for 2 minutes. Invariant H3 checks that each ID is
  stored once.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3}]
workload: [{publish: {to: orders.new, rate: 50/s, publishers: 3}}]
timeline:
  - {at: 5s, drop: {messages: [puback], probability: 0.05}, for: 10s}
expect: [lost: 0, publish errors: 0, 'max publish latency: >= 5s']
