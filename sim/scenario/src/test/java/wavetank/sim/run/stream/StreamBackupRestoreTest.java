package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import wavetank.core.backup.BackupFormat;
import wavetank.core.backup.StreamBackup;
import wavetank.core.kernel.WallClock;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.backup.BackupArchive;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.TestSubscriber;
import wavetank.sim.run.captured.CapturedJson;
import wavetank.sim.run.captured.CapturedResponseChecker;

/** Tests the stream snapshot and restore API. The {@code shop} backup was created by nats-server 2.14.5. */
final class StreamBackupRestoreTest {
    private static final byte[] SHOP_ARCHIVE = archive();
    private static final String SHOP_METADATA = RunResources.resource("/backup/shop.json");

    private static byte[] archive() {
        try (InputStream in = StreamBackupRestoreTest.class.getResourceAsStream("/backup/shop.tar.s2")) {
            return Objects.requireNonNull(in).readAllBytes();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static ClusterFixture clusterOf(int count) {
        return ClusterFixture.start("scenario: backups\nclusters: [{name: C1, servers: " + count + "}]\n", 7);
    }

    private static String metadataWithReplicas(int count) {
        return SHOP_METADATA.replace("\"num_replicas\": 1", "\"num_replicas\": " + count);
    }

    private static JsonNode request(ClusterFixture fixture, String apiSubject) {
        return CapturedJson.parse(fixture.request(fixture.server("n1-c1"), "$JS.API." + apiSubject, ""));
    }

    /** Publishes incompressible 1 KiB messages. */
    private static void publishMessages(ClusterFixture fixture, int messages) {
        Random random = new Random(1);
        for (int i = 0; i < messages; i++) {
            StringBuilder body = new StringBuilder();
            random.ints(1_024, '0', 'z').forEach(letter -> body.append((char) letter));
            fixture.request(fixture.server("n1-c1"), "shop.new." + i, body.toString());
        }
    }

    @ParameterizedTest
    @CsvSource({"3, backups", "1, backups-standalone"})
    void responsesMatchRealServers(int servers, String capture) {
        new CapturedResponseChecker(clusterOf(servers)).assertMatches(capture);
    }

    @Test
    void realBackupIsRestoredToAllReplicas() {
        ClusterFixture fixture = clusterOf(3);
        String response = new BackupClient(fixture).restore("SHOP", metadataWithReplicas(3), SHOP_ARCHIVE);
        assertThat(CapturedJson.parse(response).path("state").path("messages").asInt())
                .isEqualTo(10);
        fixture.advance(5 * SECOND);
        List<StreamNode> replicas = fixture.run().inspector().replicas("SHOP");
        assertThat(replicas).hasSize(3);
        StreamStore first = replicas.get(0).store();
        for (StreamNode replica : replicas) {
            assertThat(replica.store().snapshot(0)).isEqualTo(first.snapshot(0));
            assertThat(replica.store().get(9)).isNotNull().isEqualTo(first.get(9));
        }
        assertThat(fixture.run().inspector().isCurrent(new GroupRef.Stream("SHOP")))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void restoredConsumersKeepTheirState(int servers) {
        ClusterFixture fixture = clusterOf(servers);
        new BackupClient(fixture).restore("SHOP", metadataWithReplicas(servers), SHOP_ARCHIVE);
        fixture.advance(SECOND);
        JsonNode consumerInfo = request(fixture, "CONSUMER.INFO.SHOP.PICK");
        assertThat(consumerInfo.path("delivered").path("consumer_seq").asInt()).isEqualTo(5);
        assertThat(consumerInfo.path("delivered").path("stream_seq").asInt()).isEqualTo(12);
        assertThat(consumerInfo.path("ack_floor").path("stream_seq").asInt()).isEqualTo(8);
        assertThat(consumerInfo.path("num_ack_pending").asInt()).isEqualTo(3);
        assertThat(consumerInfo.path("num_pending").asInt()).isEqualTo(6);
    }

    /**
     * Uses a flow control window so small that the server must wait for acknowledgments between chunks. Advisories are
     * published in the same order as on real servers.
     */
    @Test
    void backupAndRestoreRoundTrip() {
        ClusterFixture fixture = clusterOf(3);
        BackupClient client = new BackupClient(fixture);
        client.restore("SHOP", metadataWithReplicas(3).replace("\"max_msgs\": 12", "\"max_msgs\": -1"), SHOP_ARCHIVE);
        List<String> events = new ArrayList<>();
        TestSubscriber.subscribe(fixture, "APP", "$JS.EVENT.ADVISORY.STREAM.>", (subject, body) -> events.add(subject));

        publishMessages(fixture, 20);
        JsonNode before = request(fixture, "STREAM.INFO.SHOP");

        String metadata = client.requestBackup("SHOP", 2_048);
        StringBuilder finalStatus = new StringBuilder();
        byte[] archive = client.receiveBackup(true, finalStatus);
        assertThat(finalStatus).hasToString("NATS/1.0 204");
        request(fixture, "STREAM.DELETE.SHOP");
        client.restore("SHOP", metadata, archive);
        fixture.advance(SECOND);

        JsonNode after = request(fixture, "STREAM.INFO.SHOP");
        assertThat(after.path("state")).isEqualTo(before.path("state"));
        assertThat(after.path("config")).isEqualTo(before.path("config"));
        assertThat(after.path("created")).isEqualTo(before.path("created"));
        assertThat(events)
                .map(subject -> subject.replace("$JS.EVENT.ADVISORY.STREAM.", ""))
                .containsSubsequence(
                        "SNAPSHOT_CREATE.SHOP",
                        "SNAPSHOT_COMPLETE.SHOP",
                        "DELETED.SHOP",
                        "RESTORE_CREATE.SHOP",
                        "RESTORE_COMPLETE.SHOP",
                        "CREATED.SHOP");
    }

    @Test
    void backupStopsWhenChunksAreNotAcknowledged() {
        ClusterFixture fixture = clusterOf(3);
        BackupClient client = new BackupClient(fixture);
        client.restore("SHOP", SHOP_METADATA, SHOP_ARCHIVE);
        publishMessages(fixture, 5);
        client.requestBackup("SHOP", 2_048);
        StringBuilder finalStatus = new StringBuilder();
        assertThat(client.receiveBackup(false, finalStatus)).hasSize(2_048);
        assertThat(finalStatus).hasToString("NATS/1.0 408 No Flow Response");
    }

    @Test
    void abandonedBackupDoesNotBlockNextOne() {
        ClusterFixture fixture = clusterOf(3);
        BackupClient client = new BackupClient(fixture);
        client.restore("SHOP", SHOP_METADATA, SHOP_ARCHIVE);
        publishMessages(fixture, 5);
        client.requestBackup("SHOP", 2_048);
        client.unsubscribe();
        BackupClient secondClient = new BackupClient(fixture);
        secondClient.requestBackup("SHOP", 2_048);
        assertThat(secondClient.receiveBackup(true, new StringBuilder())).hasSizeGreaterThan(5_000);
    }

    @Test
    void restoreWithoutChunksCreatesNoStream() {
        ClusterFixture fixture = clusterOf(1);
        BackupClient client = new BackupClient(fixture);
        client.beginRestore("SHOP", SHOP_METADATA);
        fixture.advance(6 * SECOND);
        assertThat(request(fixture, "STREAM.NAMES").path("total").asInt()).isZero();
        assertThat(client.restore("SHOP", SHOP_METADATA, SHOP_ARCHIVE)).contains("\"messages\":10");
    }

    @Test
    void rejectsBackupWithExcessiveSequenceRange() {
        WallClock clock = new WallClock(Instant.EPOCH);
        BackupFormat.Reader reader = new BackupArchive().reader(clock);
        reader.accept(SHOP_ARCHIVE);
        StreamBackup shop = ((BackupFormat.Content.Valid) reader.finish()).backup();
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        new BackupArchive()
                .write(
                        new StreamBackup(shop.config(), shop.created(), 1L << 40, 0, shop.messages(), List.of()),
                        clock,
                        0)
                .forEachRemaining(archive::writeBytes);
        assertThat(new BackupClient(clusterOf(3)).restore("SHOP", metadataWithReplicas(3), archive.toByteArray()))
                .contains("10062", "the simulator supports at most 33554432");
    }

    @Test
    void crashDuringRestoreLeavesEmptyStream() {
        ClusterFixture fixture = clusterOf(3);
        BackupClient client = new BackupClient(fixture);
        client.beginRestore("SHOP", metadataWithReplicas(3));
        List<SimServer> servers = fixture.run().cluster().servers();
        servers.forEach(fixture::kill);
        fixture.advance(SECOND);
        servers.forEach(server -> fixture.run().cluster().start(server));
        fixture.advance(20 * SECOND);
        assertThat(request(fixture, "STREAM.INFO.SHOP")
                        .path("state")
                        .path("messages")
                        .asInt(-1))
                .isZero();
    }
}
