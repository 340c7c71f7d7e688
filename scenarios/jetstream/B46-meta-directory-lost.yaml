scenario: A server loses its meta group directory but keeps its streams
about: After the server has caught up with the meta group, its streams are unchanged and none is deleted as an orphan.
servers: 3
meta leader: n1
streams:
  - {name: S1, subjects: [s1], placed on: [n3], messages: 100 x 100B}
  - {name: S2, subjects: [s2], placed on: [n3], messages: 100 x 100B}
  - {name: S3, subjects: [s3], placed on: [n3], messages: 100 x 100B}
  - {name: S4, subjects: [s4], placed on: [n3], messages: 100 x 100B}
timeline:
  - {after: 70s, stop: n3}
  - {after: 1s, wipe: {target: n3, only: meta}}
  - {start: n3}
  - {when: meta is current and S1 has a leader and S2 has a leader and S3 has a leader and S4 has a leader, within: 60s}
expect: [S1 has at least 100 messages, S2 has at least 100 messages, S3 has at least 100 messages, S4 has at least 100 messages]
