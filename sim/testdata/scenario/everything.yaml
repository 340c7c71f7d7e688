# Uses every key, action and syntax of the scenario format.
scenario: Everything at once
about: This file is only parsed, never run.
version: 1
server: textbook
timing: test-suite
seed: [7, 1..3]
epoch: 2026-03-01T12:00:00+01:00
zone: Europe/Vienna
clusters:
  - {name: east, servers: 3}
  - name: west
    servers: [w1, {name: w2, tags: [ssd, 'az:b'], max_memory: 2GiB, max_file: 20GiB}, {name: w3, port: 4333, http: 8333, config: {sync_interval: 1m}}]
meta leader: n2-east
accounts:
  - BILLING
  - {name: APP, users: [{user: a, password: b}], limits: {max_memory: 1GiB, max_file: 1GiB, max_streams: 5, max_consumers: 9, max_ack_pending: 99, memory_max_stream_bytes: 1MiB, disk_max_stream_bytes: 1GiB, max_bytes_required: yes}}
  - {name: $SYS, users: [{user: operator, password: o}], jetstream: no}
config:
  sync_interval: always
  ping_interval: 5s
  lame_duck_duration: 1m
  lame_duck_grace_period: 5s
  max_ha_assets: 100
  unique_tag: 'az:'
  meta_compact: 1000
  meta_compact_size: 8MiB
network:
  transport: datagram
  route: {latency: 1ms..3ms, loss: 0.01, duplicate: 0.02, reorder: 0.03, bandwidth: 1MB/s, capacity: 1000}
  gateway:
    latency: normal(20ms, 2ms)
  client: {latency: [0s, 1us, 2us, 3us, 4us, 5us, 6us, 7us, 8us, 9us, 10us]}
  n1-east -> n2-east: {loss: 0.5}
  n1-east <-> w1: {latency: 'exp(1ms, 2ms)'}
disk: {write: 30us, fsync: 'lognormal(1ms, 8ms)', read: 50us, budget: recoverable}
streams:
  - &base
    name: ORDERS
    account: APP
    subjects: [orders.>]
    replicas: 3
    storage: file
    retention: limits
    discard: new
    max_msgs: -1
    max_bytes: 1GiB
    max_age: 24h
    duplicate_window: 2m
    placed on: [n1-east, n2-east, n3-east]
    leader: n1-east
    messages: 1385 x 9KiB
    metadata: {owner: nobody}
    consumers:
      - {name: WORK, ack: explicit, replicas: 3, filter: orders.new, ack wait: 30s, max deliver: 5, leader: n2-east}
      - {name: TAIL, ephemeral: yes, push: yes, ack: none}
      - {name: SOME, filter: [orders.new, orders.old], backoff: [1s, 5s, 30s], max ack pending: 7, unprocessed: 0}
  - {name: COPY, mirror: ORDERS, replicas: 1, storage: memory, retention: interest}
  - {name: ALL, sources: [{name: ORDERS, filter_subject: orders.new, opt_start_seq: 5}, COPY], placement: {cluster: west, tags: [ssd]}}
  - {name: JOBS, subjects: jobs.*, retention: workqueue, persist_mode: async, compression: s2, allow_direct: true, replicas: 2}
workload:
  - publish: {to: orders.new, rate: 100/s, size: 1KiB, publishers: 3, ack timeout: 2s, retry: 1, from: 5s, to time: 1m, name: load, account: APP}
  - {name: readers, consume: {stream: ORDERS, consumer: WORK, batch: 10, ack: 90%}}
  - get: {stream: ORDERS}
  - purge: {stream: ORDERS, every: 30s, keep: 1000}
  - delete messages: {stream: ORDERS, rate: 0.5/s}
timeline:
  - {at: 1s, partition: halves}
  - {partition: [[n1-east], [w1, w2]], for: 5s}
  - {partition: {groups: leader of ORDERS, direction: from, mode: reset}, as: cut, for: 5s}
  - {isolate: {target: one, direction: to, mode: reset, clients: keep}}
  - {cut gateway: [east, west], for: 5s}
  - {cut gateway: {target: [east, west], direction: to}}
  - {slow: {target: minority, latency: 200ms}, for: 5s}
  - slow: {link: n1-east <-> leader of ORDERS, bandwidth: 1MB/s, loss: 0.1}
  - {clog: followers of ORDERS}
  - {swizzle: {target: majority, over: 3s}}
  - {drop: [vote-request, heartbeat]}
  - {drop: {messages: puback, from: n1-east, to: all but n1-east, probability: 0.5}, for: 1s}
  - {heal: F2}
  - {heal: all}
  - {heal: n1-east}
  - {kill: n1-east, as: victim}
  - {start: $victim}
  - {kill: {target: that server, during: after wal append, occurrence: 2}}
  - {start: {target: all, recovery: 2s}}
  - {power off: {target: tag ssd, within: 1s, unsynced: torn}}
  - {start: cluster west}
  - {stop: 'any of [w1, w2]'}
  - {start: that server}
  - {restart: {target: w1, down for: 5s, recovery: 1s}}
  - {pause: replicas of ORDERS, for: 5s}
  - {pause: non-replicas of ORDERS}
  - {resume: all}
  - {lame duck: one follower of ORDERS > WORK}
  - {kill: meta leader}
  - {wipe: that server}
  - {pause applies: n1-east, for: 5s}
  - {observe: [n1-east, n2-east]}
  - {upgrade: {target: w3, to: 2.12.1}}
  - {add server: {name: w4, cluster: west, tags: ssd}}
  - {clock: {target: w1, skew: -3s, drift: 100, jump: 1h, strobe: {amplitude: 200ms, period: 1s}}, for: 10s}
  - {overload: {target: w1, factor: 20}, for: 5s}
  - {overload: w4}
  - {flip bits: {servers: minority, file: message blocks, bits: 2, where: record 5}}
  - {truncate: {file: raft log, bytes: 4KiB}}
  - {truncate: {file: vote file, zipf: yes}}
  - {tear tail: {file: raft snapshot}}
  - {stale chunks: {file: meta snapshot, chunk: 512B, probability: 0.1}}
  - {misdirect: {file: peers file, writes: 2}}
  - {lose fsync: {servers: w1, file: stream meta, count: 2}}
  - {fill disk: w1, for: 5s}
  - {io error: {servers: w1, file: consumer state, op: sync, count: 3}}
  - {slow disk: w1, for: 5s}
  - {slow disk: {latency: 10ms..20ms}, for: 5s}
  - {budget: unrestricted}
  - run: nats stream cluster step-down ORDERS --preferred=${one follower of ORDERS}
    via: w1
    answers: ['${victim}', '', 3]
    expect: [output of last command contains: 'leader "${leader of ORDERS}"', 'command fails: no']
    note: nothing fails here
  - {show: nats stream report, via: leader of ORDERS}
  - {api: {subject: $JS.API.SERVER.REMOVE, body: {peer: '${victim}', n: 1, f: 0.5, t: true, e: ~, l: [x]}, as: admin}}
  - {api: {subject: $JS.API.INFO, body: '{"a": 1}'}}
  - {explain: placement ORDERS}
  - {step-down: ORDERS > WORK}
  - {stop workload: load}
  - {start workload: all}
  - {mark: half time}
  - {wait: 5s}
  - {when: ORDERS has a leader and ORDERS > WORK is current, within: 2m}
  - {every: 30s, show: nats server report jetstream}
  - {after: 5s}
  - add stream: {name: NEW, subjects: ['a b', ''], replicas: 0, max_bytes: -7, max_age: -1ns, placement: {cluster: '?'}, account: APP}
  - update stream: {name: NEW, mirror: NONE, compression: zip}
  - purge: {stream: APP/NEW, filter: a.*, keep: 1}
  - delete message: {stream: NEW, sequence: 2}
  - scale: {stream: NEW, replicas: 3}
  - move: {stream: NEW, from: w1, cluster: west, tags: [a]}
  - remove peer: {stream: NEW, server: leader of NEW}
  - remove server: w1
  - add consumer: {stream: NEW, durable: C, ack: none, max deliver: -2}
  - update consumer: {stream: NEW, name: C, ephemeral: yes, push: yes}
  - transfer leadership: {group: APP/NEW > C, to: w1}
  - publish: {to: a, base64: AP8=, size: 1KiB, headers: [{A: '1'}, {A: ''}], connect to: w1, timeout: 1us}
  - request: {to: $SYS.REQ.SERVER.PING, payload: "é", headers: {A: b}, account: $SYS}
  - fetch: {consumer: NEW > C, batch: 2, wait: 1s}
  - ack: {consumer: NEW > C, sequence: 1, delivery: 2, type: nak, delay: 1s}
  - delete consumer: NEW > C
  - delete stream: NEW
  - add workload: {name: later, publish: {to: nowhere}}
  - settle: yes
faults:
  - {at: 12s, partition: n1-east, for: 5s}
  - {at: 12s, kill: w1}
nemesis:
  faults: [kill, pause, partition, power off, flip bits, step-down, cut gateway]
  every: 5s
  targets: [one, minority, majority]
  quiet: 10s
  stable: 30s
  swarm: no
  most at once: 2
  recover: 10s
  until: 60s before end
run for: 5m
settle: {core: replicas of ORDERS, leave down: $victim}
checks: {skip: [H1], every: 100, minimum: 10}
allow: {D2: <= 5000, S5: between 1 and 3}
expect:
  - no violations
  - w4 holds no replica
  - lost: 0
  - ORDERS leader changed: 1
  - new leader of ORDERS within: 20s
  - replicas of ORDERS: equal
  - publish errors: <= 50
  - p99 publish latency: <= 20ms
  - 'max election time < 9s'
  - acked by n1-east during F1: 0
  - output of last command equals: expected/orders-report.txt
  - lost > 0 in at least 90% of seeds
show: nats stream info ORDERS
