scenario: A failed delete removes the message later, on one replica
about: >-
  Also observed on real 2.14.5 servers. A request to delete a message that does not exist yet fails, but its entry
  stays in the Raft log. After the message is published, a restarted replica replays its log and deletes it. The
  replicas then differ, and reads depend on which one is the leader.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, leader: n1}]
workload: [{publish: {to: orders.new, rate: 1/s}}]
timeline:
  - {at: 1s, show: nats stream rmm ORDERS 5 --force, expect: ['output of last command contains: stream store EOF']}
  - {after: 15s, kill: n2}
  - {after: 1s, start: n2}
  - {after: 10s, run: nats stream cluster step-down ORDERS --preferred n2 --force}
  - {after: 5s, show: nats stream get ORDERS 5, expect: ['output of last command contains: no message found']}
allow: [D2, D5, H1]
