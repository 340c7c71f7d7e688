package wavetank.sim.importer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import wavetank.core.api.common.Placement;
import wavetank.sim.model.Rate;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.scenario.file.ScenarioReader;

/** Checks that an imported scenario reflects the captured cluster. */
final class ScenarioImporterTest {
    private static Scenario read(ScenarioImporter.Result result) {
        return ScenarioReader.read("imported.yaml", result.text());
    }

    private static StreamSpec stream(Scenario scenario, String name) {
        return scenario.streams().stream()
                .filter(stream -> stream.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void readsAnArchiveByItsManifest() {
        Scenario scenario = read(CaptureFixtures.importFiles("five-servers.zip"));
        assertThat(scenario.topology().clusters())
                .extracting(Topology.Cluster::name)
                .containsExactly("east", "west");
        assertThat(scenario.metaLeader()).contains("e1");
        Topology.Server server = scenario.topology().servers().get(2);
        assertThat(server.tags()).containsExactly("az:c", "ssd");
        assertThat(server.maxFile()).isEqualTo(4L << 30);
        assertThat(scenario.config().uniqueTag()).contains("az:");
        assertThat(scenario.config().maxHaAssets()).hasValue(50);
        StreamSpec orders = stream(scenario, "ORDERS");
        assertThat(orders.placedOn()).containsExactly("e1", "e2", "e3");
        assertThat(orders.leader()).contains("e3");
        assertThat(orders.messages()).contains(new StreamSpec.Preload(850, 300));
    }

    /** An R1 consumer appears only in the report of its own server. */
    @Test
    void findsConsumersReportedByAnyServer() {
        Scenario scenario = read(CaptureFixtures.importFiles("five-servers.zip"));
        assertThat(stream(scenario, "ORDERS").consumers())
                .extracting(
                        consumer -> consumer.name() + " " + consumer.leader().orElse(""))
                .containsExactly("AUDIT e1", "SHIPPING e3");
    }

    @Test
    void importsConsumerBackoff() {
        Scenario scenario = read(CaptureFixtures.importFiles("five-servers.zip"));
        assertThat(stream(scenario, "INVOICES").consumers())
                .extracting(consumer -> consumer.config().backoffNanos())
                .containsExactly(List.of(1_000_000_000L, 10_667_000_000L, 20_333_000_000L));
    }

    /** Followers always report an empty backlog. */
    @Test
    void takesConsumerBacklogFromTheLeader() {
        String capture = new String(CaptureFixtures.bytes("later.ndjson"), StandardCharsets.UTF_8);
        assertThat(consumerBacklogs(capture)).containsExactly("AUDIT all", "SHIPPING 600");
        String withoutLeader = capture.lines()
                .filter(line -> !line.contains("\"num_pending\":600"))
                .collect(Collectors.joining("\n"));
        assertThat(consumerBacklogs(withoutLeader)).contains("SHIPPING all");
    }

    private static List<String> consumerBacklogs(String capture) {
        CaptureFile file = CaptureFixtures.file("x.ndjson", capture.getBytes(StandardCharsets.UTF_8));
        return stream(read(CaptureFixtures.importFiles(file)), "ORDERS").consumers().stream()
                .map(consumer -> consumer.name() + " "
                        + consumer.unprocessed().map(String::valueOf).orElse("all"))
                .toList();
    }

    @Test
    void derivesAccountLimitsFromReservations() {
        Scenario scenario = read(CaptureFixtures.importFiles("five-servers.zip"));
        assertThat(scenario.accounts().get(0).name()).isEqualTo("SHOP");
        assertThat(scenario.accounts().get(0).limits().maxStorage()).isEqualTo(-1);
        assertThat(scenario.accounts().get(1).limits().maxStorage()).isEqualTo(512L << 20);
        assertThat(stream(scenario, "INVOICES").account()).isEqualTo("BILLING");
    }

    @Test
    void notesUnsupportedSettings() {
        String capture = new String(CaptureFixtures.bytes("later.ndjson"), StandardCharsets.UTF_8);
        byte[] changed =
                capture.replace("\"max_waiting\":512", "\"max_waiting\":5").getBytes(StandardCharsets.UTF_8);
        ScenarioImporter.Result result = CaptureFixtures.importFiles(CaptureFixtures.file("x.ndjson", changed));
        assertThat(result.notes())
                .anyMatch(note -> note.startsWith("omitted settings that the import does not keep:")
                        && note.contains("ORDERS > AUDIT (max_waiting)"));
        assertThat(result.notes()).allSatisfy(note -> assertThat(result.text().replaceAll("\n# +", " "))
                .contains(note));
    }

    @Test
    void killsOfflineServerAtStart() {
        ScenarioImporter.Result result = CaptureFixtures.importFiles("one-down.zip");
        Scenario scenario = read(result);
        assertThat(result.text()).contains("timeline:\n  - {kill: e2}\n");
        Topology.Server down = scenario.topology().servers().get(1);
        assertThat(down.name()).isEqualTo("e2");
        assertThat(down.tags()).as("an unused failure zone").containsExactly("ssd", "az:e2");
        assertThat(result.notes())
                .anyMatch(note -> note.startsWith("servers that did not respond") && note.endsWith(": e2"));
    }

    @Test
    void derivesPublishRatesFromTwoCaptures() {
        assertThat(read(CaptureFixtures.importFiles("later.ndjson")).workloads())
                .isEmpty();
        Scenario scenario = read(CaptureFixtures.importFiles("later.ndjson", "earlier.ndjson"));
        assertThat(scenario.workloads().get(0)).isInstanceOfSatisfying(WorkloadSpec.Publish.class, publish -> {
            assertThat(publish.subject()).isEqualTo("orders.new");
            assertThat(publish.rate().events()).as("200 messages in 11 s").isBetween(15L, 20L);
        });
        assertThat(scenario.workloads())
                .filteredOn(WorkloadSpec.Consume.class::isInstance)
                .extracting(load -> ((WorkloadSpec.Consume) load).consumer())
                .containsExactly("SHIPPING", "WORKERS");
    }

    /**
     * The preloaded messages may be fewer and larger than the real ones, but the workload publishes messages of the
     * real mean size.
     */
    @Test
    void usesMeanRateForLongLivedStream() {
        String longLivedStream = JSZ.replace(
                "\"messages\": 3, \"bytes\": 120, \"last_seq\": 3",
                "\"messages\": 31536000, \"bytes\": 4131216000,"
                        + " \"last_seq\": 63072000, \"last_ts\": \"2025-12-31T23:59:00Z\"");
        String withLargeStore = longLivedStream.replace("\"max_storage\": 2048", "\"max_storage\": 109951162777600");
        ScenarioImporter.Result result = CaptureFixtures.importFiles(CaptureFixtures.json(withLargeStore + VARZ));
        assertThat(read(result).workloads())
                .singleElement()
                .isInstanceOfSatisfying(WorkloadSpec.Publish.class, publish -> {
                    assertThat(publish.rate()).isEqualTo(Rate.perSecond(2));
                    assertThat(publish.sizeBytes()).isEqualTo(100);
                });
        assertThat(result.notes()).contains("rates averaged over the stream's lifetime: A");
    }

    @Test
    void outputDoesNotDependOnFileOrder() {
        CaptureFile earlier = CaptureFixtures.file("x", CaptureFixtures.bytes("earlier.ndjson"));
        CaptureFile later = CaptureFixtures.file("x", CaptureFixtures.bytes("later.ndjson"));
        assertThat(CaptureFixtures.importFiles(earlier, later)).isEqualTo(CaptureFixtures.importFiles(later, earlier));
    }

    /**
     * The meta leader lists the server but not its cluster, and the server hosts no stream that would reveal the
     * cluster.
     */
    @Test
    void guessesClusterOfServerThatDidNotRespond() {
        String withoutW1 = new String(CaptureFixtures.bytes("later.ndjson"), StandardCharsets.UTF_8)
                .lines()
                .filter(line -> !line.startsWith("{\"server\":{\"name\":\"w1\""))
                .collect(Collectors.joining("\n"));
        ScenarioImporter.Result result = CaptureFixtures.importFiles(CaptureFixtures.json(withoutW1));
        assertThat(read(result).topology().clusterOf("w1").map(Topology.Cluster::name))
                .contains("west");
        assertThat(result.notes())
                .contains("servers that did not respond; cluster guessed, options copied from their peers: w1");
        assertThat(result.text()).as("the server was online").doesNotContain("\ntimeline:");
    }

    @Test
    void addsPairRulesForDistantServers() {
        String capture = new String(CaptureFixtures.bytes("later.ndjson"), StandardCharsets.UTF_8)
                + route("e1", "e2", "400µs")
                + route("e1", "e3", "60ms")
                + route("e3", "e1", "61ms")
                + route("e2", "e3", "500µs");
        NetworkSpec network =
                read(CaptureFixtures.importFiles(CaptureFixtures.json(capture))).network();
        assertThat(network.route().latency().orElseThrow().text()).isEqualTo("lognormal(250µs, 1ms)");
        assertThat(network.between("e3", "e1", true).latency().orElseThrow().text())
                .isEqualTo("lognormal(30ms, 120ms)");
        assertThat(network.gateway()).isEqualTo(NetworkSpec.DEFAULT_GATEWAY);
    }

    private static String route(String from, String to, String roundTrip) {
        return "\n{\"server\": {\"name\": \"" + from + "\"}, \"data\": {\"server_id\": \"x\", \"server_name\": \""
                + from
                + "\", \"num_routes\": 1, \"routes\": [{\"remote_name\": \"" + to + "\", \"rtt\": \"" + roundTrip
                + "\", \"uptime\": \"1s\", \"idle\": \"0s\"}]}}";
    }

    // ---- other input formats

    private static final String JSZ =
            """
            {"server_id": "N1", "now": "2026-01-01T00:00:00Z", "ha_assets": 0, "config": {"max_memory": 1024, "max_storage": 2048},
             "account_details": [{"name": "$G", "reserved_storage": 18446744073709551615, "stream_detail": [
               {"name": "A", "created": "2025-01-01T00:00:00Z", "state": {"messages": 3, "bytes": 120, "last_seq": 3},
                "config": {"name": "A", "num_replicas": 1, "max_msgs": -1, "brand_new": 5, "sealed": true}}]}]}
            """;

    private static final String VARZ =
            "{\"server_id\": \"N1\", \"server_name\": \"n\", \"version\": \"2.14.5\", \"uptime\": \"1s\"}";

    @Test
    void joinsMonitoringResponsesByServerId() {
        String varz =
                "{\"server_id\": \"N1\", \"server_name\": \"lone\", \"version\": \"2.12.4\", \"uptime\": \"1s\", \"tags\": [\"ssd\"]}";
        for (String jszAndVarz : List.of(JSZ + varz, "[" + varz + "," + JSZ + "]")) {
            ScenarioImporter.Result result = CaptureFixtures.importFiles(CaptureFixtures.json(jszAndVarz));
            Scenario scenario = read(result);
            assertThat(scenario.topology().servers()).singleElement().satisfies(server -> assertThat(
                            server.name() + server.tags())
                    .isEqualTo("lone[ssd]"));
            assertThat(scenario.profile().keyword()).isEqualTo("2.12.1");
            assertThat(result.notes())
                    .contains(
                            "simulated as 2.12.1, but the captured servers run: 2.12.4",
                            "renamed because the original name is invalid or ambiguous in a scenario: $G = APP",
                            "omitted settings that the import does not keep: A (sealed)",
                            "omitted settings that wavetank does not recognize: brand_new");
        }
    }

    /**
     * {@code nats audit gather} archives from before 2025 do not wrap responses in an object that identifies the
     * server, and have no per-artifact directories.
     */
    @Test
    void readsOlderArchiveLayout() {
        Map<String, String> entries = new LinkedHashMap<>();
        entries.put("capture/x/jetstream_info.json", JSZ);
        entries.put(
                "capture/misc/manifest.json",
                """
                {"capture/x/jetstream_info.json": [{"Name": "server", "Value": "old"}, {"Name": "cluster", "Value": "unclustered"},
                  {"Name": "artifact_type", "Value": "jetstream_info"}]}
                """);
        Scenario scenario =
                read(CaptureFixtures.importFiles(CaptureFixtures.file("a.zip", CaptureFixtures.zip(entries))));
        assertThat(scenario.topology().servers().get(0).name()).isEqualTo("old");
    }

    @Test
    void createsClusterForStreamCapturedWithoutServers() {
        String backup =
                """
                {"config": {"name": "ORDERS", "subjects": ["orders.>"], "num_replicas": 5, "placement": {"cluster": "east"}},
                 "state": {"messages": 90000000, "bytes": 90000000000, "last_seq": 7}}
                """;
        ScenarioImporter.Result result = CaptureFixtures.importFiles(CaptureFixtures.json(backup));
        Scenario scenario = read(result);
        assertThat(scenario.topology().clusters()).singleElement().satisfies(cluster -> {
            assertThat(cluster.name()).isEqualTo("east");
            assertThat(cluster.servers()).hasSize(5);
        });
        assertThat(result.notes())
                .anyMatch(note -> note.startsWith("streams with fewer messages and bytes than captured"));
    }

    /**
     * Replica placement depends on free space, so the import must preserve it, even though terabytes of messages would
     * take too long to simulate.
     */
    @Test
    void preservesFreeStorage() {
        String mostlyFullServer = JSZ.replace("\"max_storage\": 2048", "\"max_storage\": 4398046511104")
                .replace("\"ha_assets\": 0", "\"ha_assets\": 0, \"storage\": 3298534883328")
                .replace("\"messages\": 3, \"bytes\": 120", "\"messages\": 900000000, \"bytes\": 3298534883328");
        Scenario scenario = read(CaptureFixtures.importFiles(CaptureFixtures.json(mostlyFullServer + VARZ)));
        StreamSpec.Preload simulated = stream(scenario, "A").messages().orElseThrow();
        long free = scenario.topology().servers().get(0).maxFile() - simulated.count() * simulated.sizeBytes();
        assertThat(free).isCloseTo(1L << 40, Offset.offset(1L << 30));
    }

    /** Stream names must be unique within a scenario. */
    @Test
    void renamesStreamsWithSameNameInTwoAccounts() {
        String twoAccounts = JSZ.replace(
                "\"account_details\": [",
                "\"account_details\": [{\"name\": \"B\", \"stream_detail\": [{\"name\": \"A\", \"state\": {},"
                        + " \"config\": {\"name\": \"A\", \"subjects\": [\"b\"], \"num_replicas\": 1}}]},");
        Scenario scenario = read(CaptureFixtures.importFiles(CaptureFixtures.json(twoAccounts + VARZ)));
        assertThat(scenario.streams()).extracting(StreamSpec::name).containsExactlyInAnyOrder("A", "A_$G");
    }

    /**
     * A real cluster can violate options that were set after its streams were created. Importing those options could
     * make stream creation fail in the scenario.
     */
    @Test
    void omitsOptionsThatExistingStreamsViolate() {
        String text = new String(CaptureFixtures.bytes("later.ndjson"), StandardCharsets.UTF_8)
                .replace("az:b", "az:a")
                .replace("\"max_ha_assets\":50", "\"max_ha_assets\":3")
                .replace(
                        "\"placement\":{\"cluster\":\"east\"}",
                        "\"placement\":{\"cluster\":\"west\",\"tags\":[\"ssd\",\"gone\"]}");
        ScenarioImporter.Result result = CaptureFixtures.importFiles(CaptureFixtures.json(text));
        Scenario scenario = read(result);
        assertThat(scenario.config().uniqueTag()).isEmpty();
        assertThat(scenario.config().maxHaAssets()).isEmpty();
        assertThat(stream(scenario, "ORDERS").config().placement()).isEqualTo(new Placement("", List.of("ssd"), ""));
        assertThat(result.notes())
                .contains(
                        "omitted unique_tag because some streams have two replicas in one zone",
                        "omitted max_ha_assets because some servers exceed it");
    }

    // ---- pseudonyms

    @Test
    void pseudonymsHideNamesAndPreserveRelations() {
        ScenarioImporter.Result anonymized =
                ScenarioImporter.importAnonymized(List.of(CaptureFixtures.file("five-servers.zip")), List.of());
        String output = anonymized.text() + anonymized.notes();
        assertThat(output.toLowerCase(Locale.ROOT))
                .doesNotContain("east", "west", "orders", "invoice", "shop", "billing", "ledger", "az:", "ssd", "zip");
        Scenario withRealNames = read(CaptureFixtures.importFiles("five-servers.zip"));
        Scenario scenario = read(anonymized);
        assertThat(scenario.streams()).hasSameSizeAs(withRealNames.streams());
        assertThat(scenario.config().uniqueTag().orElseThrow())
                .isEqualTo(scenario.topology().servers().get(0).tags().get(0).replaceFirst(":.*", ":"));
    }

    @Test
    void reusesPseudonymsForLaterCapture() {
        ScenarioImporter.Result before =
                ScenarioImporter.importAnonymized(List.of(CaptureFixtures.file("earlier.ndjson")), List.of());
        ScenarioImporter.Result after =
                ScenarioImporter.importAnonymized(List.of(CaptureFixtures.file("five-servers.zip")), before.names());
        assertThat(after.names()).containsAll(before.names()).contains("server n1 = e1", "stream S1 = SHOP > ORDERS");
    }

    @Test
    void handlesSpecialCharactersInNames() {
        String name = "a\\\\b\\n = c";
        CaptureFile file = CaptureFixtures.json(JSZ.replace("\"A\"", "\"" + name + "\"")
                + "{\"server_id\": \"N1\", \"server_name\": \"x y\", \"version\": \"2.14.5\", \"uptime\": \"1s\"}");
        ScenarioImporter.Result anonymized = ScenarioImporter.importAnonymized(List.of(file), List.of());
        assertThat(ScenarioImporter.importAnonymized(List.of(file), anonymized.names()))
                .isEqualTo(anonymized);
        assertThat(read(CaptureFixtures.importFiles(file)).streams()).hasSize(1);
    }
}
