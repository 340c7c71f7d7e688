scenario: A supercluster loses one whole cluster
about: Streams of the lost cluster are listed as missing and can be deleted while the cluster is down.
clusters: [{name: C1, servers: 3}, {name: C2, servers: 3}, {name: C3, servers: 3}]
meta leader: n1-c1
streams:
  - {name: AWAY, subjects: [away.>], replicas: 3, placement: {cluster: C2}, consumers: [{name: D}]}
  - {name: HOME, subjects: [home.>], replicas: 3, placement: {cluster: C1}}
timeline:
  - {at: 1s, stop: cluster C2}
  - {when: n1-c2 is offline and n2-c2 is offline and n3-c2 is offline, within: 10s}
  - {when: meta has a leader, within: 30s}
  - after: 2s
    show: nats stream ls
    expect: ['output of last command contains: AWAY']
  - {run: nats stream info AWAY, expect: [command fails: 10118]}
  - api: {subject: $JS.API.CONSUMER.DELETE.AWAY.D}
    expect: ['output of last command contains: "success":true']
  - api: {subject: $JS.API.STREAM.DELETE.AWAY}
    expect: ['output of last command contains: "success":true']
  - {start: cluster C2}
  - after: 15s
    api: {subject: $JS.API.STREAM.INFO.AWAY}
    expect: ['output of last command contains: 10059']
expect: [HOME is current, n1-c2 holds no replica]
