package wavetank.sim.run.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.CompletedRun;

/** Tests the stream and account backup and restore commands against simulated servers. */
final class BackupCommandsTest {
    private static final String STREAM_STATE_COMMAND = "stream state ORDERS --json";

    private final ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 1);

    private void addMessagesAndConsumer() {
        fixture.nats("pub orders.new text --count 200");
        fixture.nats("consumer add ORDERS PICK --pull --defaults");
    }

    private void fillAndBackUp(Path folder) {
        addMessagesAndConsumer();
        fixture.nats("stream backup ORDERS " + folder + "/orders");
    }

    private String messageCountField(String command) {
        return fixture.nats(command).text().replaceAll("(?s).*(\"messages\": \\d+).*", "$1");
    }

    @Test
    void restoredStreamHasItsMessagesAndConsumers(@TempDir Path folder) {
        addMessagesAndConsumer();
        String countBeforeBackup = messageCountField(STREAM_STATE_COMMAND);
        assertThat(fixture.nats("stream backup ORDERS " + folder + "/orders --chunk-size 1K --window-size 2K")
                        .text())
                .contains(" done! [", "compressed data in ");
        fixture.nats("stream rm ORDERS --force");
        assertThat(fixture.nats("stream restore " + folder + "/orders --replicas 5")
                        .text())
                .contains("Restored stream \"ORDERS\" in 0s", "Replicas: 5");
        fixture.advance(Micros.SECOND);
        assertThat(messageCountField(STREAM_STATE_COMMAND))
                .isEqualTo(countBeforeBackup)
                .contains("200");
        assertThat(fixture.nats("consumer ls ORDERS --names").text()).contains("PICK");
    }

    @Test
    void restoresBackupFromRealServer(@TempDir Path folder) throws IOException {
        for (String name : new String[] {"backup.json", "stream.tar.s2"}) {
            try (var in =
                    BackupCommandsTest.class.getResourceAsStream("/natscli/oracle/28-backups/files/big/" + name)) {
                Files.copy(Objects.requireNonNull(in), folder.resolve(name));
            }
        }
        assertThat(fixture.nats("stream restore " + folder + " --no-progress").text())
                .contains("Sent 1 chunks\n", "Messages: 10\n");
    }

    /** The invariant checker must accept restored messages that no client of this run published. */
    @Test
    void scenarioCanStartFromBackup(@TempDir Path folder) {
        fillAndBackUp(folder);
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Restore from a backup
                servers: 3
                timeline:
                  - run: nats stream restore %s/orders --replicas 3
                  - run: nats stream edit ORDERS --description mine --force
                  - {after: 1s, kill: leader of ORDERS, for: 10s}
                expect: [ORDERS has at least 200 messages, 'replicas of ORDERS: equal']
                """
                        .formatted(folder));
        assertThat(outcome.failures()).isEmpty();
    }

    /**
     * The restored consumer keeps its position, so the invariant checker must accept that most messages are never
     * delivered in this run.
     */
    @Test
    void restoringPartlyConsumedStreamViolatesNoInvariant(@TempDir Path folder) {
        addMessagesAndConsumer();
        fixture.nats("consumer next ORDERS PICK --count 120 --ack");
        fixture.nats("consumer next ORDERS PICK --count 3 --no-ack");
        fixture.nats("stream backup ORDERS " + folder + "/orders");
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Restore from a backup
                servers: 3
                timeline:
                  - run: nats stream restore %s/orders --replicas 3
                """
                        .formatted(folder));
        assertThat(outcome.failures()).isEmpty();
    }

    @Test
    void mirrorsAndSourcesReceiveRestoredMessages(@TempDir Path folder) {
        fillAndBackUp(folder);
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Mirror and source of a restored stream
                servers: 3
                streams:
                  - {name: MIRROR, mirror: {name: ORDERS}, replicas: 3}
                  - {name: ALL, sources: [{name: ORDERS}], replicas: 3}
                timeline:
                  - run: nats stream restore %s/orders --replicas 3
                run for: 1m
                expect: [MIRROR has at least 200 messages, ALL has at least 200 messages]
                """
                        .formatted(folder));
        assertThat(outcome.failures()).isEmpty();
    }

    /** The error is the one observed on real servers. */
    @Test
    void restoreFailsWithoutEnoughStorage(@TempDir Path folder) {
        fillAndBackUp(folder);
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Small servers
                servers: [{name: n1, max_file: 5KiB}, {name: n2, max_file: 5KiB}, {name: n3, max_file: 5KiB}]
                timeline:
                  - {run: nats stream restore %s/orders --replicas 3, expect: command fails}
                  - {after: 1s, run: nats stream ls}
                run for: 10s
                """
                        .formatted(folder));
        assertThat(outcome.failures()).isEmpty();
        assertThat(outcome.output("nats stream restore " + folder + "/orders --replicas 3"))
                .contains("insufficient storage resources available (10047)");
        assertThat(outcome.output("nats stream ls")).contains("No Streams defined");
    }

    @Test
    void restoringOlderBackupViolatesNoInvariant(@TempDir Path folder) {
        CompletedRun outcome = CompletedRun.run(
                """
                scenario: Restore an older backup
                servers: 3
                streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, messages: 80 x 1KiB, consumers: [{name: PICK}]}]
                timeline:
                  - run: nats consumer next ORDERS PICK --count 40 --ack
                  - run: nats stream backup ORDERS %1$s/orders
                  - run: nats consumer next ORDERS PICK --count 40 --ack
                  - run: nats pub orders.new text --count 20
                  - run: nats stream rm ORDERS --force
                  - run: nats stream restore %1$s/orders
                  - run: nats pub orders.new other --count 5
                """
                        .formatted(folder));
        assertThat(outcome.failures()).isEmpty();
    }

    /** The timeout and its message are those observed with the real CLI. */
    @Test
    void backupTimesOutWhenStreamLeaderIsKilled(@TempDir Path folder) {
        fixture.nats("stream add ONE --subjects one --defaults");
        fixture.nats("pub one '{{Random 1000 1000}}' --count 200");
        SimServer leader = fixture.leaderOf(new GroupRef.Stream("ONE"));
        long start = fixture.now();
        fixture.run().cluster().loop().at(start + 10 * Micros.MILLISECOND, () -> fixture.kill(leader));
        assertThat(fixture.nats("stream backup ONE " + folder + "/one --chunk-size 1K --window-size 1K --no-progress")
                        .text())
                .endsWith(
                        "\n\nnats: error: snapshot failed: backup timed out after receiving no data for a long period\n");
        assertThat(fixture.now() - start).isBetween(5 * Micros.SECOND, 6 * Micros.SECOND);
    }

    @Test
    void accountRestoreFailsUntilEmptyMemoryStreamBackupIsRemoved(@TempDir Path folder) throws IOException {
        addMessagesAndConsumer();
        fixture.nats("stream add VOLATILE --subjects volatile --storage memory --defaults");
        assertThat(fixture.nats("account backup " + folder + "/all --force").text())
                .contains("Backup Warnings: \n  VOLATILE: memory streams do not support snapshots\n");
        fixture.nats("stream rm ORDERS --force");
        fixture.nats("stream rm VOLATILE --force");
        String outputWithEmptyBackup =
                fixture.nats("account restore " + folder + "/all").text();
        assertThat(outputWithEmptyBackup).endsWith("nats: error: restore failed: unexpected end of JSON input\n");
        Files.delete(folder.resolve("all/VOLATILE/backup.json"));
        Files.delete(folder.resolve("all/VOLATILE/stream.tar.s2"));
        Files.delete(folder.resolve("all/VOLATILE"));
        fixture.nats("account restore " + folder + "/all");
        assertThat(messageCountField(STREAM_STATE_COMMAND)).contains("200");
    }
}
