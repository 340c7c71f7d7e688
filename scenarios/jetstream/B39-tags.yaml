scenario: Tags control stream placement
about: >-
  Tags are case-insensitive. A tag that starts with an exclamation mark excludes servers, and an unknown tag matches
  none. No two replicas share a zone, and a server tagged !jetstream receives no replica.
config: {unique_tag: 'az:'}
servers:
  - {name: n1, tags: ['az:a', ssd]}
  - {name: n2, tags: ['az:b', ssd]}
  - {name: n3, tags: ['az:c', ssd]}
  - {name: n4, tags: ['az:c', disk]}
  - {name: n5, tags: ['az:d', shy, '!jetstream']}
timeline:
  - {at: 1s, run: nats stream add A --subjects a --replicas 3 --tag SSD --defaults}
  - {when: A is current and n4 holds no replica, within: 10s}
  - {run: 'nats stream add B --subjects b --replicas 1 --tag !ssd --defaults'}
  - {when: B has a leader and n4 holds 1 replicas, within: 10s}
  - run: nats stream add C --subjects c --replicas 1 --tag moon --defaults
    expect: ["command fails: tags not matched ['moon']"]
  - run: nats stream add D --subjects d --replicas 1 --tag shy --defaults
    expect: [command fails: exclude tag set]
  - run: 'nats stream add D --subjects d --replicas 3 --tag !ssd --defaults'
    expect: ["command fails: tags excluded ['ssd']"]
  - run: nats stream add E --subjects e --replicas 4 --defaults
    expect: [command fails]
expect: [A is current]
