package wavetank.sim.scenario.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.sim.model.ConsumerSpec;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.StreamSpec;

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

    private static final CommentSource COMMENTS = new CommentSource() {
        @Override
        public List<String> commentsAbove(String key) {
            return List.of("About: " + key, "'");
        }

        @Override
        public String inlineComment(String item) {
            return "\"" + item + "\n}";
        }
    };

    private static Scenario roundTrip(Scenario scenario) {
        return ScenarioReader.read("a.yaml", ScenarioWriter.format(scenario, COMMENTS));
    }

    @Test
    void streamsRoundTrip() {
        Scenario before = ScenarioReader.read("a.yaml", STREAMS);
        assertThat(streams(roundTrip(before))).isEqualTo(streams(before));
        assertThat(roundTrip(before).workloads()).isEqualTo(before.workloads());
    }

    /** Guards against adding a key to the parser but not to the writer, which would silently drop it. */
    @Test
    void writesEveryStreamKey() {
        String text = ScenarioWriter.format(ScenarioReader.read("a.yaml", STREAMS), COMMENTS);
        assertThat(StreamSpecParser.keys()).allSatisfy(key -> assertThat(text).contains(key + ": "));
    }

    private static List<StreamSpec> streams(Scenario scenario) {
        return scenario.streams().stream()
                .map(stream -> new StreamSpec(
                        SourceLocation.UNKNOWN,
                        stream.account(),
                        stream.config(),
                        stream.messages(),
                        stream.placedOn(),
                        stream.leader(),
                        stream.consumers().stream()
                                .map(c -> new ConsumerSpec(
                                        SourceLocation.UNKNOWN, c.name(), c.config(), c.leader(), c.unprocessed()))
                                .toList()))
                .toList();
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
