scenario: Servers are upgraded one at a time without data loss
about: Versions 2.12.1 and 2.14.5 run in the same cluster during the upgrade.
servers: 3
server: 2.12.1
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 50/s}}]
timeline:
  - {at: 5s, upgrade: {target: n3, to: 2.14.5}}
  - {after: 5s, mark: restarted}
  - {when: ORDERS is current, within: 60s}
  - {upgrade: {target: n2, to: 2.14.5}}
  - {after: 5s, mark: restarted}
  - {when: ORDERS is current, within: 60s}
  - {run: nats server list, note: two versions}
  - {upgrade: {target: n1, to: 2.14.5}, note: the leader comes last}
  - {after: 5s, mark: restarted}
  - {when: ORDERS is current, within: 60s}
expect: [lost: 0, 'replicas of ORDERS: equal']
