scenario: The gateway between two clusters is cut
about: >-
  A supercluster has one meta group. The side with the majority of servers keeps it. The other side serves its
  existing streams but cannot create new ones.
clusters: [{name: C1, servers: 3}, {name: C2, servers: 2}]
meta leader: n1-c1
streams: [{name: HOME, subjects: [home.>], replicas: 3, placement: {cluster: C1}}, {name: AWAY, subjects: [away.>], replicas: 2, placement: {cluster: C2}}]
workload: [{publish: {to: home.x, rate: 20/s}}]
timeline:
  - {at: 5s, cut gateway: [C1, C2]}
  - {after: 60s, run: nats stream add NEW --subjects new.> --replicas 3 --cluster C1 --defaults}
  - {when: NEW has a leader and AWAY has a leader, within: 20s}
  - {heal: all}
  - {when: meta is current, within: 180s}
expect: ['lost: 0']
