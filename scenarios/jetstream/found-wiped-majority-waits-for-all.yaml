scenario: Two servers with wiped disks wait for the third
about: >-
  Also observed on real 2.14.5 servers. A candidate with an empty log needs the votes of all peers, because the
  missing peer may have the data. The meta group has no leader until the third server returns, and then all data is
  restored. A stream created after the last meta snapshot may come back empty.
servers: 3
seed: 1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, messages: 100 x 100B}]
timeline:
  - {at: 5m, kill: all}
  - {wipe: [n1, n2]}
  - {start: [n1, n2]}
  - {after: 60s, show: nats stream report}
  - {start: n3}
  - {when: meta has a leader, within: 30s}
  - {when: ORDERS is current, within: 60s}
  - {show: nats stream report, expect: [ORDERS has at least 100 messages]}
