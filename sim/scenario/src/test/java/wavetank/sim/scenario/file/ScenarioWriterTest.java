package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.writer.CommentSource;
import wavetank.sim.model.writer.ScenarioWriter;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.NodeSchema;

/** Checks that written scenarios parse back unchanged. */
final class ScenarioWriterTest {
    /** Sets every stream key to a non-default value. */
    private static final String STREAMS =
            """
            scenario: Streams
            servers: 5
            accounts: [SHOP, BILLING]
            streams:
              - name: A
                subjects: [a.*, 'é', $KV.x.>]
                replicas: 3
                storage: memory
                retention: workqueue
                discard: new
                max_msgs: 5000
                max_bytes: 1GiB
                max_age: 26h30m
                max_msgs_per_subject: 700
                max_msg_size: 64KiB
                max_consumers: 9
                duplicate_window: 1m30s
                description: "more: #1 \\\\ \\"it\\" 😀"
                placement: {cluster: C1}
                compression: s2
                first_seq: 17
                subject_transform: {src: a.*, dest: 'z.{{wildcard(1)}}'}
                republish: {src: a.>, dest: r.>, headers_only: yes}
                allow_direct: yes
                discard_new_per_subject: yes
                deny_delete: yes
                deny_purge: yes
                allow_rollup_hdrs: yes
                allow_msg_ttl: yes
                allow_atomic: yes
                allow_msg_counter: yes
                allow_msg_schedules: yes
                allow_batched: yes
                no_ack: yes
                subject_delete_marker_ttl: 3m
                persist_mode: async
                consumer_limits: {inactive_threshold: 5m, max_ack_pending: 12}
                metadata: {owner: "no: body", "y": "1"}
                messages: 12 x 300B
                placed on: [n2, n4, n5]
                leader: n4
                consumers:
                  - W
                  - {name: Y, filter: [a.b, a.c], backoff: [500ms, 1m30s], max ack pending: 7}
                  - {name: X, ack: all, replicas: 1, ephemeral: yes, push: yes, filter: a.new, ack wait: 45s, max deliver: 5, leader: n2}
              - {name: B, account: BILLING, mirror: {name: A, opt_start_seq: 3, filter_subject: a.new}, mirror_direct: yes, consumers: [{name: V, unprocessed: 0}]}
              - name: C
                sources:
                  - {name: A, subject_transforms: [{src: a.>, dest: c.>}]}
                  - {name: B, external: {api: $JS.B.API, deliver: d}}
            workload:
              - {publish: {to: a.new, rate: 2.5/s, size: 1KiB}}
              - {consume: {stream: B, consumer: V, account: BILLING}}
            """;

    /** Sets every other key to a non-default value. */
    private static final String OTHER_KEYS =
            """
            scenario: "It: #1"
            about: "two\\nlines"
            server: 2.12.1
            timing: test-suite
            seed: [-9223372036854775808, 3..5, 9223372036854775807]
            epoch: 2031-02-03T04:05:06.000007Z
            zone: Europe/Vienna
            clusters:
              - {name: east, servers: [all, F1, bridge, '1']}
              - name: west
                servers: [{name: w, tags: [az:a], max_memory: 1, max_file: 2MB, port: 1, http: 2, config: {meta_compact: 1}}]
            meta leader: w
            accounts:
              - {name: A, jetstream: no, users: [{user: u, password: p}]}
              - name: B
                limits: {max_streams: 0, max_consumers: 4, max_ack_pending: 3, memory_max_stream_bytes: 5,
                  disk_max_stream_bytes: 6, max_bytes_required: yes}
            user: u
            config: {sync_interval: always, ping_interval: 5ms, lame_duck_duration: 40s, lame_duck_grace_period: 2s,
              max_ha_assets: 2, unique_tag: 'az:', meta_compact_size: 1MB}
            network:
              transport: datagram
              route: {loss: 0.30000000000000004, duplicate: 0.1, reorder: 0.2, bandwidth: 1MB/s, capacity: 9}
              gateway: {latency: [0s, 1us, 2us, 3us, 4us, 5us, 6us, 7us, 8us, 9us, 1s]}
              client: {latency: 'exp(1ms, 2ms)'}
            disk: {write: 1ms..2ms, fsync: 'normal(5ms, 1ms)', read: 1us, budget: recoverable}
            streams:
              - name: 'a:b,[c]{d}#'
                sealed: yes
                max_msgs: 9223372036854775807
                max_bytes: -1
                max_age: 1500ns
                placement: {preferred: w}
                sources: [{name: S, opt_start_time: 2030-01-01T00:00:00Z, consumer: {name: C, deliver_subject: d}}]
              - name: S
                consumers:
                  - {name: P, durable: Q, filter subjects: [S], deliver: by_start_sequence, start sequence: 3,
                     start time: 2030-01-01T00:00:00Z, replay: original, headers only: yes, sample: 10%, max waiting: 2,
                     max batch: 3, max expires: 4s, max bytes: 5KiB, priority groups: g, priority policy: overflow,
                     priority timeout: 6s, inactive threshold: 7s, pause until: 2030-01-01T00:00:01Z, memory: yes,
                     direct: yes, sourcing: yes, description: ' ', metadata: {'<<': '~'}}
                  - {name: R, ack: flow_control, deliver subject: d, deliver group: g, flow control: yes, heartbeat: 1s,
                     rate limit: 8}
            workload:
              - {name: 'null', from: 1us, to time: 2s, publish: {to: S, rate: 3/7ms, publishers: 2, ack timeout: 1s, retry: 0}}
              - consume: {stream: S, consumer: P, batch: 1, ack: 33.33333333333333%}
              - get: {stream: S, rate: 6/m}
              - get: {stream: S}
              - purge: {stream: S, every: 1s, keep: 0}
              - delete messages: {stream: S}
            timeline:
              - {at: 1.000001s, kill: {target: server all, during: after wal append, occurrence: 2}, for: 1us, as: x, note: hi}
              - {after: 1h, power off: {target: [server F1, '1'], within: 1s, unsynced: torn}}
              - {when: 'a:b,[c]{d}# has a leader', within: 1s, stop: 'leader of a:b,[c]{d}#'}
              - {every: 1m, until: 90m, start: {target: $x, recovery: 1s}}
              - restart: {target: 'any of [w, one]', down for: 0s}
              - pause: one follower of S > P
              - resume: that server
              - lame duck: tag az:a
              - wipe: {target: w, only: meta}
              - pause applies: all but meta leader
              - observe: cluster east
              - upgrade: {target: w, to: 2.14.5}
              - add server: {name: new, cluster: west, tags: [a]}
              - clock: {target: w, skew: -1s, drift: -0.000001, jump: 1s, strobe: {amplitude: 1s, period: 2s}}
              - overload: {target: w, factor: 1.5}
              - partition: {groups: [[w, '1'], leader of S], direction: to, mode: reset}
              - partition: bridge
              - partition: server bridge
              - isolate: {target: w, clients: keep}
              - cut gateway: {target: [east, west], direction: from}
              - slow: {link: w <-> 1, latency: 1s, loss: 0.5, bandwidth: 1KiB/s}
              - slow: {target: [w], latency: 1s}
              - clog: minority
              - swizzle: {target: majority, over: 1s}
              - drop: {messages: [heartbeat, ping], from: w, to: '1', probability: 0.25}
              - heal: all
              - heal: F1
              - heal: server F1
              - flip bits: {servers: w, file: raft log, bits: 3, where: record 2}
              - truncate: {servers: w, file: raft log, bytes: 3}
              - tear tail: {file: raft log}
              - stale chunks: {file: raft log, chunk: 1KiB, probability: 1}
              - misdirect: {file: raft log, writes: 2}
              - lose fsync: {file: raft log, count: 2}
              - io error: {file: raft log, op: sync}
              - fill disk: w
              - slow disk: {servers: w, factor: 2}
              - slow disk: {servers: w, latency: 2ms}
              - budget: unrestricted
              - step-down: S > P
              - {run: 'nats stream rm S --server=${x}', via: w, answers: [y, ''], expect: ['command fails: no: 1', 'lost: <= 1']}
              - show: nats stream ls
              - api: {subject: $JS.API.INFO, body: {a: "it's"}, as: admin}
              - explain: leader S
              - start workload: 'null'
              - stop workload: all
              - mark: '1'
              - add stream: {name: NEW, subjects: ['a b', ''], replicas: 0, max_bytes: -7, max_age: -1ns, placement: {cluster: '?'}, account: B}
              - update stream: {name: NEW, mirror: NONE, compression: zip}
              - purge: {stream: B/NEW, filter: a.*, keep: 1}
              - delete message: {stream: NEW, sequence: 2}
              - scale: {stream: NEW, replicas: 3}
              - move: {stream: NEW, from: w, cluster: west, tags: [a]}
              - remove peer: {stream: NEW, server: leader of NEW}
              - remove server: w
              - add consumer: {stream: NEW, durable: C, ack: none, max deliver: -2}
              - update consumer: {stream: NEW, name: C, ephemeral: yes, push: yes}
              - transfer leadership: {group: B/NEW > C, to: w}
              - publish: {to: a, base64: AP8=, size: 1KiB, headers: [{A: '1'}, {A: ''}], connect to: w, timeout: 1us}
              - request: {to: $SYS.REQ.SERVER.PING, payload: "é", headers: {A: b}, account: $SYS}
              - fetch: {consumer: NEW > C, batch: 2, wait: 1s}
              - ack: {consumer: NEW > C, sequence: 1, delivery: 2, type: nak, delay: 1s}
              - delete consumer: NEW > C
              - delete stream: NEW
              - add workload: {name: later, publish: {to: nowhere}}
              - settle: yes
              - wait: 5us
              - expect: S has a leader
            faults: [{at: 0s, kill: w}]
            nemesis: {faults: [kill], every: 1s, targets: one, quiet: 0s, stable: 1s, swarm: no, most at once: 1, recover: 1s,
              until: 1s before end}
            run for: 2h
            settle: {core: all, leave down: w}
            checks: {skip: [S1], every: 2, minimum: 0}
            allow: {D2: between 1 and 2, S5: '> 3', D1: 4}
            expect: ['replicas of a:b,[c]{d}#: equal', lost: 0]
            show: nats stream ls
            """;

    private static final CommentSource COMMENTS = new CommentSource() {
        @Override
        public List<String> commentsAbove(String key) {
            return List.of("About: " + key, "'\0\r\u2028");
        }

        @Override
        public String inlineComment(String item) {
            return "\"" + item + "\n}";
        }
    };

    private static Scenario roundTrip(Scenario scenario) {
        return ScenarioReader.read("a.yaml", ScenarioWriter.format(scenario, COMMENTS));
    }

    private static void assertRoundTrips(Scenario scenario) {
        assertThat(describe(roundTrip(scenario))).isEqualTo(describe(scenario));
    }

    /** Returns the scenario's components without those that depend on its source file. */
    private static String describe(Scenario scenario) {
        return scenario.toBuilder()
                .file("")
                .warnings(List.of())
                .build()
                .toString()
                .replaceAll("SourceLocation\\[.*?]", "")
                .replace(", ", ",\n");
    }

    @Test
    void streamsRoundTrip() {
        assertRoundTrips(ScenarioReader.read("a.yaml", STREAMS));
    }

    /** Guards against adding a key to the parser but not to the writer, which would silently drop it. */
    @Test
    void writesEveryKeyOfTheFormat() {
        String text = ScenarioWriter.format(ScenarioReader.read("a.yaml", STREAMS))
                + ScenarioWriter.format(ScenarioReader.read("a.yaml", OTHER_KEYS));

        Set<String> keys = new TreeSet<>();
        collectKeys(ScenarioSchema.SCENARIO.schema(), keys);
        keys.removeAll(List.of("version", "zipf")); // They only state a default.
        assertThat(keys)
                .hasSizeGreaterThan(200)
                .filteredOn(key -> !text.contains(key + ":"))
                .isEmpty();
    }

    private static void collectKeys(NodeSchema schema, Set<String> keys) {
        if (schema instanceof NodeSchema.Map map) {
            for (Key<?> key : map.keys()) {
                keys.add(key.name());
                collectKeys(key.parser().schema(), keys);
            }
        } else if (schema instanceof NodeSchema.ListOf list) {
            collectKeys(list.item(), keys);
        } else if (schema instanceof NodeSchema.AnyOf anyOf) {
            anyOf.alternatives().forEach(alternative -> collectKeys(alternative, keys));
        }
    }

    @Test
    void otherKeysRoundTrip() {
        assertRoundTrips(ScenarioReader.read("a.yaml", OTHER_KEYS));
    }

    @Test
    void scenarioLibraryRoundTrips() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("scenarios"))) {
            List<Path> scenarios =
                    files.filter(file -> file.toString().endsWith(".yaml")).toList();
            assertThat(scenarios).hasSizeGreaterThan(20);
            for (Path file : scenarios) {
                assertRoundTrips(ScenarioReader.read(file.toString(), Files.readString(file)));
            }
        }
    }

    @Test
    void linksRoundTrip() {
        Scenario before = ScenarioReader.read(
                "a.yaml",
                """
                scenario: Links
                clusters: [{name: a, servers: [a1, a2]}, {name: b, servers: [b1]}]
                network:
                  route: {latency: 'lognormal(81us, 324us)'}
                  gateway: {latency: 20ms}
                  a1 <-> b1: {latency: 90ms}
                  a2 -> b1: {latency: 1ms..3ms}
                """);
        assertThat(roundTrip(before).network()).isEqualTo(before.network());
    }

    @Test
    void wrapsLongComments() {
        String comment = ScenarioWriter.formatComment("word ".repeat(60).strip());
        assertThat(comment.lines())
                .hasSizeGreaterThan(1)
                .allMatch(line -> line.startsWith("# ") && line.length() <= 120);
    }
}
