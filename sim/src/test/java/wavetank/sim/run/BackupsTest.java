package wavetank.sim.run;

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
import wavetank.core.stream.StreamStore;
import wavetank.sim.backup.BackupArchive;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.scenario.Group;

/** Backups of streams, and what becomes of them; {@code shop} is one that nats-server 2.14.5 has made. */
final class BackupsTest {
    private static final byte[] SHOP = archive();
    private static final String SHOP_META = Files.resource("/backup/shop.json");

    private static byte[] archive() {
        try (InputStream in = BackupsTest.class.getResourceAsStream("/backup/shop.tar.s2")) {
            return Objects.requireNonNull(in).readAllBytes();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static Lab servers(int count) {
        return Lab.of("scenario: backups\nclusters: [{name: C1, servers: " + count + "}]\n", 7);
    }

    private static String ofReplicas(int count) {
        return SHOP_META.replace("\"num_replicas\": 1", "\"num_replicas\": " + count);
    }

    private static JsonNode ask(Lab lab, String call) {
        return CapturedJson.tree(lab.request(lab.server("n1-c1"), "$JS.API." + call, ""));
    }

    /** Messages of 1 KiB that cannot be compressed. */
    private static void fill(Lab lab, int messages) {
        Random random = new Random(1);
        for (int i = 0; i < messages; i++) {
            StringBuilder body = new StringBuilder();
            random.ints(1_024, '0', 'z').forEach(letter -> body.append((char) letter));
            lab.request(lab.server("n1-c1"), "shop.new." + i, body.toString());
        }
    }

    @ParameterizedTest
    @CsvSource({"3, backups", "1, backups-alone"})
    void requestsAreAnsweredAsByRealServers(int servers, String capture) {
        new CapturedAnswers(servers(servers)).compare(capture);
    }

    @Test
    void aRealBackupGetsToAllReplicas() {
        Lab lab = servers(3);
        String answer = new BackupClient(lab).restore("SHOP", ofReplicas(3), SHOP);
        assertThat(CapturedJson.tree(answer).path("state").path("messages").asInt())
                .isEqualTo(10);
        lab.pass(5 * SECOND);
        List<StreamNode> replicas = lab.run().situation().replicas("SHOP");
        assertThat(replicas).hasSize(3);
        StreamStore first = replicas.get(0).store();
        for (StreamNode replica : replicas) {
            assertThat(replica.store().snapshot(0)).isEqualTo(first.snapshot(0));
            assertThat(replica.store().get(9)).isNotNull().isEqualTo(first.get(9));
        }
        assertThat(lab.run().situation().isCurrent(new Group.Stream("SHOP"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void consumersGoOnWhereTheyWere(int servers) {
        Lab lab = servers(servers);
        new BackupClient(lab).restore("SHOP", ofReplicas(servers), SHOP);
        lab.pass(SECOND);
        JsonNode pick = ask(lab, "CONSUMER.INFO.SHOP.PICK");
        assertThat(pick.path("delivered").path("consumer_seq").asInt()).isEqualTo(5);
        assertThat(pick.path("delivered").path("stream_seq").asInt()).isEqualTo(12);
        assertThat(pick.path("ack_floor").path("stream_seq").asInt()).isEqualTo(8);
        assertThat(pick.path("num_ack_pending").asInt()).isEqualTo(3);
        assertThat(pick.path("num_pending").asInt()).isEqualTo(6);
    }

    /** In the order in which real servers tell, with chunks that wait for acknowledgments. */
    @Test
    void whatIsBackedUpComesBackAsItWas() {
        Lab lab = servers(3);
        BackupClient client = new BackupClient(lab);
        client.restore("SHOP", ofReplicas(3).replace("\"max_msgs\": 12", "\"max_msgs\": -1"), SHOP);
        List<String> events = new ArrayList<>();
        ListeningClient.to(lab, "APP", "$JS.EVENT.ADVISORY.STREAM.>", (subject, body) -> events.add(subject));

        fill(lab, 20);
        JsonNode before = ask(lab, "STREAM.INFO.SHOP");

        String meta = client.ask("SHOP", 2_048);
        StringBuilder end = new StringBuilder();
        byte[] archive = client.receive(true, end);
        assertThat(end).hasToString("NATS/1.0 204");
        ask(lab, "STREAM.DELETE.SHOP");
        client.restore("SHOP", meta, archive);
        lab.pass(SECOND);

        JsonNode after = ask(lab, "STREAM.INFO.SHOP");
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
    void whoAcknowledgesNothingGetsNoMore() {
        Lab lab = servers(3);
        BackupClient client = new BackupClient(lab);
        client.restore("SHOP", SHOP_META, SHOP);
        fill(lab, 5);
        client.ask("SHOP", 2_048);
        StringBuilder end = new StringBuilder();
        assertThat(client.receive(false, end)).hasSize(2_048);
        assertThat(end).hasToString("NATS/1.0 408 No Flow Response");
    }

    @Test
    void whoLeavesMakesRoomForTheNextBackup() {
        Lab lab = servers(3);
        BackupClient client = new BackupClient(lab);
        client.restore("SHOP", SHOP_META, SHOP);
        fill(lab, 5);
        client.ask("SHOP", 2_048);
        client.leave();
        BackupClient next = new BackupClient(lab);
        next.ask("SHOP", 2_048);
        assertThat(next.receive(true, new StringBuilder())).hasSizeGreaterThan(5_000);
    }

    @Test
    void aStreamWhoseBackupDoesNotComeIsNotThere() {
        Lab lab = servers(1);
        BackupClient client = new BackupClient(lab);
        client.begin("SHOP", SHOP_META);
        lab.pass(6 * SECOND);
        assertThat(ask(lab, "STREAM.NAMES").path("total").asInt()).isZero();
        assertThat(client.restore("SHOP", SHOP_META, SHOP)).contains("\"messages\":10");
    }

    @Test
    void sequencesTooFarApartAreRefused() {
        WallClock clock = new WallClock(Instant.EPOCH);
        BackupFormat.Reader reader = new BackupArchive().reader(clock);
        reader.take(SHOP);
        StreamBackup shop = ((BackupFormat.Content.Whole) reader.end()).backup();
        ByteArrayOutputStream archive = new ByteArrayOutputStream();
        new BackupArchive()
                .write(
                        new StreamBackup(shop.config(), shop.created(), 1L << 40, 0, shop.messages(), List.of()),
                        clock,
                        0)
                .forEachRemaining(archive::writeBytes);
        assertThat(new BackupClient(servers(3)).restore("SHOP", ofReplicas(3), archive.toByteArray()))
                .contains("10062", "a simulated stream has room for 33554432 sequences");
    }

    @Test
    void aServerMayDieWhileABackupComes() {
        Lab lab = servers(3);
        BackupClient client = new BackupClient(lab);
        client.begin("SHOP", ofReplicas(3));
        List<SimServer> servers = lab.run().cluster().servers();
        servers.forEach(lab::kill);
        lab.pass(SECOND);
        servers.forEach(server -> lab.run().cluster().start(server));
        lab.pass(20 * SECOND);
        assertThat(ask(lab, "STREAM.INFO.SHOP").path("state").path("messages").asInt(-1))
                .isZero();
    }
}
