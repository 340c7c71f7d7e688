scenario: A stream is created twice
about: >-
  Creating a stream again with the same configuration succeeds, and with a different one fails. The account's stream
  limit is enforced.
servers: 3
accounts: [{name: APP, users: [{user: app, password: app}], limits: {max_streams: 2}}]
timeline:
  - {at: 1s, run: nats stream add ORDERS --subjects orders.> --replicas 3 --defaults}
  - {after: 1s, api: {subject: $JS.API.STREAM.CREATE.TWICE, body: {name: TWICE, subjects: [t], num_replicas: 3}}}
  - api: {subject: $JS.API.STREAM.CREATE.TWICE, body: {name: TWICE, subjects: [t], num_replicas: 3}}
    expect: ['output of last command contains: "created"']
  - api: {subject: $JS.API.STREAM.CREATE.TWICE, body: {name: TWICE, subjects: [t], num_replicas: 1}}
    expect: ['output of last command contains: 10058']
  - api: {subject: $JS.API.STREAM.CREATE.MORE, body: {name: MORE, subjects: [m], num_replicas: 1}}
    expect: ['output of last command contains: 10027']
expect: [ORDERS is current, TWICE has 3 replicas]
