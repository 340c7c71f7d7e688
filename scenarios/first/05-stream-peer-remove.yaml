scenario: A replica is removed from ORDERS and placed on a free server
about: A stream peer-remove replaces one replica with a new replica on another server.
servers: 5
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, placed on: [n1, n2, n3], leader: n1}]
workload: [{publish: {to: orders.new, rate: 100/s}}]
timeline:
  - at: 20s
    run: nats stream cluster peer-remove ORDERS n3 --force
    expect: [output of last command contains: 'Requested removal of peer "n3"']
  - {when: ORDERS has 3 replicas and n3 holds no replica and ORDERS is current, within: 60s}
expect: [lost: 0, replicas of ORDERS: equal]
show: [nats stream info ORDERS]
