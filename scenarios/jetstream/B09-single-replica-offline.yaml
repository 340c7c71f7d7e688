scenario: An R1 stream is unavailable while its server is down
about: Requests for the stream fail with "stream is offline". The stream can be deleted but not updated.
servers: 5
meta leader: n1
streams: [{name: ONE, subjects: [one.*], replicas: 1, placed on: [n5], consumers: [{name: D}]}]
timeline:
  - {at: 1s, stop: n5}
  - {after: 2s, run: nats stream info ONE, expect: [command fails: 10118]}
  - {run: nats stream edit ONE --description late --force, expect: [command fails: 10118]}
  - api: {subject: $JS.API.CONSUMER.INFO.ONE.D}
    expect: ['output of last command contains: 10119']
  - {run: nats stream rm ONE --force}
  - {after: 1s, start: n5}
  - after: 5s
    api: {subject: $JS.API.STREAM.INFO.ONE}
    expect: ['output of last command contains: 10059']
expect: [n5 holds no replica]
