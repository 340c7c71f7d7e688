package wavetank.sim.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.Scenario;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.NoOpOutput;
import wavetank.sim.scenario.file.ScenarioReader;

/**
 * Checks, on random topologies, that the predictions of {@code explain placement} and {@code explain peer-remove} match
 * the actual outcome.
 */
class PlacementPredictionTest {
    private static final String NEW_STREAM = "NEW";

    /** A random topology with streams, generated from a seed. Also supplies the test's other random choices. */
    private static final class RandomTopology {
        private final java.util.SplittableRandom random;
        final List<String> servers = new ArrayList<>();
        final String yaml;

        RandomTopology(long seed) {
            random = new java.util.SplittableRandom(seed);
            StringBuilder text = new StringBuilder(
                    "scenario: placement prediction\nseed: " + Math.abs(seed % 1_000_000) + "\nclusters:\n");
            int clusters = random.nextInt(4) == 0 ? 2 : 1;
            for (int c = 1; c <= clusters; c++) {
                int size = clusters == 2 ? 1 + random.nextInt(3) : 3 + random.nextInt(3);
                text.append("  - name: c").append(c).append("\n    servers:\n");
                for (int n = 1; n <= size; n++) {
                    String name = "n" + n + "-c" + c;
                    servers.add(name);
                    String tags = random.nextInt(3) == 0 ? ", tags: [ssd]" : "";
                    String maxFile = random.nextInt(4) == 0 ? ", max_file: 1MiB" : "";
                    text.append("      - {name: ")
                            .append(name)
                            .append(tags)
                            .append(maxFile)
                            .append("}\n");
                }
            }
            text.append("streams:\n");
            int streams = 1 + random.nextInt(3);
            for (int s = 0; s < streams; s++) {
                int replicas = 1 + 2 * random.nextInt(clusters == 2 ? 1 : 2);
                text.append("  - {name: S").append(s).append(", replicas: ").append(replicas);
                text.append(random.nextBoolean() ? ", messages: 20 x 100B" : "");
                text.append(random.nextInt(3) == 0 ? ", consumers: [{name: D}]" : "")
                        .append("}\n");
            }
            yaml = text.toString();
        }

        String randomServer() {
            return servers.get(random.nextInt(servers.size()));
        }

        boolean oneInThree() {
            return random.nextInt(3) == 0;
        }

        int randomFromOneTo(int max) {
            return 1 + random.nextInt(max);
        }
    }

    private static ScenarioRun startRun(RandomTopology topology) {
        Scenario scenario = ScenarioReader.read("test.yaml", topology.yaml);
        ScenarioRun run = new ScenarioRun(
                scenario,
                scenario.seeds().stream().findFirst().orElseThrow(),
                CliStyle.MODERN,
                new NoOpOutput(),
                false);
        run.startInteractive();
        if (topology.oneInThree()) {
            execute(run, "kill " + topology.randomServer());
            execute(run, "advance " + topology.randomFromOneTo(9) + "s");
        }
        return run;
    }

    private static void execute(ScenarioRun run, String line) {
        run.execute(run.parseLine("test", 1, line).entry());
    }

    @Property(tries = 60)
    void predictionsMatchOutcome(@ForAll long seed) {
        checkPredictions(seed);
    }

    @Property(tries = 500)
    @Tag("campaign")
    void predictionsMatchOutcomeInManyTopologies(@ForAll long seed) {
        checkPredictions(seed);
    }

    private static void checkPredictions(long seed) {
        RandomTopology topology = new RandomTopology(seed);
        ScenarioRun run = startRun(topology);
        if (run.inspector().leader(new GroupRef.Meta()).isPresent()) {
            checkPlacementPrediction(topology, run);
            checkRemovalPrediction(topology, run);
        }
    }

    /** Checks the predicted peers and leader or, if placement fails, the predicted error message. */
    private static void checkPlacementPrediction(RandomTopology topology, ScenarioRun run) {
        int replicas = topology.randomFromOneTo(5);
        String tag = topology.oneInThree() ? "ssd" : "";
        boolean hasMaxBytes = topology.oneInThree();
        List<String> explainArguments = new ArrayList<>(List.of("placement", "--replicas", Integer.toString(replicas)));
        explainArguments.addAll(tag.isEmpty() ? List.of() : List.of("--tag", tag));
        explainArguments.addAll(hasMaxBytes ? List.of("--max-bytes", "2MiB") : List.of());
        Map<String, Object> predicted = run.explain(explainArguments).facts();

        String body =
                "{\"name\":\"NEW\",\"subjects\":[\"NEW\"],\"storage\":\"file\",\"retention\":\"limits\",\"num_replicas\":"
                        + replicas + (hasMaxBytes ? ",\"max_bytes\":2097152" : "")
                        + (tag.isEmpty() ? "" : ",\"placement\":{\"cluster\":\"\",\"tags\":[\"ssd\"]}") + "}";
        execute(run, "api $JS.API.STREAM.CREATE.NEW " + body);

        StreamAssignment created = metaState(run).stream("APP", NEW_STREAM);
        List<String> peers =
                created == null ? List.of() : names(run, created.group().peers());
        assertThat(serversWithVerdict(predicted, v -> v.equals("leader") || v.equals("peer")))
                .as(topology.yaml)
                .isEqualTo(peers);
        assertThat(predicted.containsKey("error")).as(topology.yaml).isEqualTo(created == null);
        if (created != null) {
            assertThat(serversWithVerdict(predicted, v -> v.equals("leader")))
                    .isEqualTo(names(run, List.of(created.group().preferred())));
            assertThat(serversWithVerdict(predicted, v -> v.equals("refused"))).doesNotContainAnyElementsOf(peers);
        } else {
            String response = run.lastOutput();
            assertThat(response).as(topology.yaml).contains(String.valueOf(predicted.get("error")));
            boolean isApiError = response.contains("err_code");
            assertThat(isApiError
                            && serversWithVerdict(predicted, v -> v.equals("not used"))
                                            .size()
                                    >= replicas)
                    .as(topology.yaml)
                    .isFalse();
        }
    }

    private static List<String> serversWithVerdict(Map<String, Object> predicted, Predicate<String> verdict) {
        List<String> names = new ArrayList<>();
        for (Object server : (Collection<?>) predicted.getOrDefault("servers", List.of())) {
            Map<?, ?> row = (Map<?, ?>) server;
            if (verdict.test(String.valueOf(row.get("verdict")))) {
                names.add(String.valueOf(row.get("server")));
            }
        }
        return names;
    }

    /**
     * Checks the prediction of which streams get a replacement peer, lose a replica or lose data, and of the new size
     * of the meta group.
     */
    private static void checkRemovalPrediction(RandomTopology topology, ScenarioRun run) {
        if (run.inspector().leader(new GroupRef.Meta()).isEmpty()) {
            return;
        }
        String removed = topology.randomServer();
        SortedMap<String, StreamAssignment> before = streams(run);
        int metaPeerCountBefore = metaPeerCount(run);
        Explanation explanation = run.explain(List.of("peer-remove", removed));
        assertThat(explanation.lines()).allMatch(line -> line.length() <= 100);
        Map<String, Object> predicted = explanation.facts();

        execute(run, "api {subject: $JS.API.SERVER.REMOVE, body: {peer: " + removed + "}, as: admin}");
        execute(run, "advance 40s");

        if (predicted.containsKey("error")) {
            assertThat(run.lastOutput()).as(topology.yaml).contains(String.valueOf(predicted.get("error")));
            return;
        }
        assertThat(predicted.get("meta_peers_before")).isEqualTo(metaPeerCountBefore);
        assertThat(predicted.get("meta_peers_after")).as(topology.yaml).isEqualTo(metaPeerCount(run));
        int peer = topology.servers.indexOf(removed);
        List<String> moved = new ArrayList<>();
        List<String> shrunk = new ArrayList<>();
        List<String> notReassigned = new ArrayList<>();
        SortedMap<String, StreamAssignment> after = streams(run);
        before.forEach((name, oldAssignment) -> {
            if (!oldAssignment.group().isMember(peer)) {
                return;
            }
            List<Integer> newPeers =
                    Objects.requireNonNull(after.get(name)).group().peers();
            List<Integer> added = new ArrayList<>(newPeers);
            added.removeAll(oldAssignment.group().peers());
            if (!added.isEmpty()) {
                moved.add(name + " -> " + names(run, added));
            } else if (newPeers.size() < oldAssignment.group().peers().size()) {
                shrunk.add(name);
            } else {
                notReassigned.add(name);
            }
        });
        List<String> predictedMoves = new ArrayList<>();
        for (Object entry : (Collection<?>) predicted.getOrDefault("moved", List.of())) {
            Map<?, ?> move = (Map<?, ?>) entry;
            predictedMoves.add(move.get("stream") + " -> " + move.get("to"));
        }
        assertThat(predictedMoves).as(topology.yaml).isEqualTo(moved);
        assertThat(predicted.get("short")).as(topology.yaml).isEqualTo(shrunk);
        List<Object> predictedToStay = new ArrayList<>((Collection<?>) predicted.getOrDefault("stuck", List.of()));
        predictedToStay.addAll((Collection<?>) predicted.getOrDefault("left", List.of()));
        assertThat(predictedToStay).as(topology.yaml).containsExactlyInAnyOrderElementsOf(notReassigned);
        for (Object lost : (Collection<?>) predicted.getOrDefault("lost_data", List.of())) {
            assertThat(run.inspector().messageCount(String.valueOf(lost)))
                    .as(topology.yaml)
                    .isLessThanOrEqualTo(0);
        }
    }

    private static MetaState metaState(ScenarioRun run) {
        return run.inspector().assignments().orElseThrow();
    }

    private static int metaPeerCount(ScenarioRun run) {
        RaftView view = run.inspector().leaderView(new GroupRef.Meta());
        return view == null ? 0 : Long.bitCount(view.peers());
    }

    private static SortedMap<String, StreamAssignment> streams(ScenarioRun run) {
        SortedMap<String, StreamAssignment> streams = new TreeMap<>();
        metaState(run).streams("APP").forEach(stream -> streams.put(stream.name(), stream));
        return streams;
    }

    private static List<String> names(ScenarioRun run, List<Integer> peers) {
        return peers.stream().map(p -> run.cluster().servers().get(p).name()).toList();
    }

    /**
     * The explanation lists the consumers that a peer removal deletes, but only counts those that it moves to another
     * server.
     */
    @Example
    void distinguishesDroppedFromMovedConsumers() {
        Scenario scenario = ScenarioReader.read(
                "test.yaml",
                """
                scenario: placement prediction
                servers: 4
                streams:
                  - {name: S, replicas: 3, placed on: [n1, n2, n3], consumers: [{name: D}]}
                """);
        ScenarioRun run = new ScenarioRun(scenario, 1, CliStyle.MODERN, new NoOpOutput(), false);
        run.startInteractive();
        execute(
                run,
                "api {subject: $JS.API.CONSUMER.CREATE.S.E, body: {stream_name: S, config: {name: E, deliver_policy: all, ack_policy: explicit,"
                        + " replay_policy: instant, num_replicas: 3, inactive_threshold: 3600000000000}}}");
        execute(run, "advance 2s");
        Map<String, Object> predicted =
                run.explain(List.of("peer-remove", "n3")).facts();
        execute(run, "api {subject: $JS.API.SERVER.REMOVE, body: {peer: n3}, as: admin}");
        execute(run, "advance 40s");
        Collection<ConsumerAssignment> remaining = metaState(run).consumers("APP", "S");
        assertThat(remaining.stream().map(ConsumerAssignment::name)).containsExactly("D");
        assertThat(predicted.get("moved_consumers")).isEqualTo(1);
        assertThat((List<?>) predicted.get("dropped_consumers")).hasSize(1);
        assertThat(predicted.get("lost_data")).isEqualTo(List.of());
    }
}
