scenario: Disks are replaced one at a time
about: Each server catches up before the next is wiped, and no message is lost.
servers: 3
streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, messages: 200 x 100B}]
timeline:
  - {at: 1s, stop: n1}
  - {after: 1s, wipe: n1}
  - {start: n1}
  - {when: ORDERS is current and meta is current, within: 120s}
  - {after: 5s, stop: n2}
  - {after: 1s, wipe: n2}
  - {start: n2}
  - {when: ORDERS is current and meta is current, within: 120s}
  - {after: 5s, stop: n3}
  - {after: 1s, wipe: n3}
  - {start: n3}
  - {when: ORDERS is current and meta is current, within: 120s}
expect: [ORDERS has at least 200 messages, replicas of ORDERS: equal]
