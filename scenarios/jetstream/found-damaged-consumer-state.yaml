scenario: An R1 consumer loses its position when its state file is corrupt
about: >-
  Observed on real 2.14.5 servers. The consumer state file has no checksum. The server discards an unreadable file and
  delivers all messages again; a replicated consumer recovers its state from the Raft log. A corrupt stream
  configuration has no effect in a cluster, because the meta group also stores it.
servers: 3
streams:
  - {name: ALONE, subjects: [alone.>], replicas: 1, placed on: [n2], messages: 20 x 100B, consumers: [{name: WORK, ack: explicit}]}
  - {name: SAFE, subjects: [safe.>], replicas: 3, messages: 20 x 100B, consumers: [{name: WORK, ack: explicit}]}
timeline:
  - {at: 1s, run: nats consumer next ALONE WORK --count 5 --ack}
  - {run: nats consumer next SAFE WORK --count 5 --ack}
  - {after: 1s, kill: n2}
  - {tear tail: {servers: n2, file: consumer state}}
  - {flip bits: {servers: n2, file: stream meta}}
  - {after: 1s, start: n2}
  - {when: SAFE is current, within: 60s}
  - {after: 10s, run: nats consumer report ALONE}
  - {run: nats consumer report SAFE}
allow: [C1, C3]
