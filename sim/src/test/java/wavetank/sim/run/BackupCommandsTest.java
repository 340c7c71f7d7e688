package wavetank.sim.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.scenario.Group;

/** {@code nats stream backup}, {@code restore} and those of whole accounts at simulated servers. */
final class BackupCommandsTest {
    private static final String STATE = "stream state ORDERS --json";

    private final Lab lab = Lab.of(Lab.FIVE_WITH_ORDERS, 1);

    private void fill() {
        lab.nats("pub orders.new text --count 200");
        lab.nats("consumer add ORDERS PICK --pull --defaults");
    }

    private void backUpFull(Path folder) {
        fill();
        lab.nats("stream backup ORDERS " + folder + "/orders");
    }

    private String messages(String command) {
        return lab.nats(command).text().replaceAll("(?s).*(\"messages\": \\d+).*", "$1");
    }

    @Test
    void streamComesBackWithItsMessagesAndConsumers(@TempDir Path folder) {
        fill();
        String before = messages(STATE);
        assertThat(lab.nats("stream backup ORDERS " + folder + "/orders --chunk-size 1K --window-size 2K")
                        .text())
                .contains(" done! [", "compressed data in ");
        lab.nats("stream rm ORDERS --force");
        assertThat(lab.nats("stream restore " + folder + "/orders --replicas 5").text())
                .contains("Restored stream \"ORDERS\" in 0s", "Replicas: 5");
        lab.pass(Micros.SECOND);
        assertThat(messages(STATE)).isEqualTo(before).contains("200");
        assertThat(lab.nats("consumer ls ORDERS --names").text()).contains("PICK");
    }

    @Test
    void backupOfARealServerRestores(@TempDir Path folder) throws IOException {
        for (String name : new String[] {"backup.json", "stream.tar.s2"}) {
            try (var in =
                    BackupCommandsTest.class.getResourceAsStream("/natscli/oracle/28-backups/files/big/" + name)) {
                Files.copy(Objects.requireNonNull(in), folder.resolve(name));
            }
        }
        assertThat(lab.nats("stream restore " + folder + " --no-progress").text())
                .contains("Sent 1 chunks\n", "Messages: 10\n");
    }

    /** Nobody here has sent the messages that it brings. */
    @Test
    void aScenarioMayBeginWithABackup(@TempDir Path folder) {
        backUpFull(folder);
        Play play = Play.of(
                """
                scenario: My own data
                servers: 3
                timeline:
                  - run: nats stream restore %s/orders --replicas 3
                  - run: nats stream edit ORDERS --description mine --force
                  - {after: 1s, kill: leader of ORDERS, for: 10s}
                expect: [ORDERS has at least 200 messages, 'replicas of ORDERS: equal']
                """
                        .formatted(folder));
        assertThat(play.unmet()).isEmpty();
    }

    /** It does not begin anew, so most messages are given out by nobody here. */
    @Test
    void aConsumerFromABackupGoesOnWhereItWas(@TempDir Path folder) {
        fill();
        lab.nats("consumer next ORDERS PICK --count 120 --ack");
        lab.nats("consumer next ORDERS PICK --count 3 --no-ack");
        lab.nats("stream backup ORDERS " + folder + "/orders");
        Play play = Play.of(
                """
                scenario: My own data
                servers: 3
                timeline:
                  - run: nats stream restore %s/orders --replicas 3
                """
                        .formatted(folder));
        assertThat(play.unmet()).isEmpty();
    }

    @Test
    void copiesOfAStreamFromABackupHaveWhatItHas(@TempDir Path folder) {
        backUpFull(folder);
        Play play = Play.of(
                """
                scenario: My own data, copied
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
        assertThat(play.unmet()).isEmpty();
    }

    /** Seen with real servers. */
    @Test
    void whatAServerHasNoRoomForIsNotRestored(@TempDir Path folder) {
        backUpFull(folder);
        Play play = Play.of(
                """
                scenario: Small servers
                servers: [{name: n1, max_file: 5KiB}, {name: n2, max_file: 5KiB}, {name: n3, max_file: 5KiB}]
                timeline:
                  - {run: nats stream restore %s/orders --replicas 3, expect: command fails}
                  - {after: 1s, run: nats stream ls}
                run for: 10s
                """
                        .formatted(folder));
        assertThat(play.unmet()).isEmpty();
        assertThat(play.output("nats stream restore " + folder + "/orders --replicas 3"))
                .contains("insufficient storage resources available (10047)");
        assertThat(play.output("nats stream ls")).contains("No Streams defined");
    }

    @Test
    void anOlderBackupTakesAConsumerBack(@TempDir Path folder) {
        Play play = Play.of(
                """
                scenario: Back to yesterday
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
        assertThat(play.unmet()).isEmpty();
    }

    /** Seen with the real tool. */
    @Test
    void backupWhoseServerDiesIsGivenUp(@TempDir Path folder) {
        lab.nats("stream add ONE --subjects one --defaults");
        lab.nats("pub one '{{Random 1000 1000}}' --count 200");
        SimServer leader = lab.leaderOf(new Group.Stream("ONE"));
        long start = lab.now();
        lab.run().cluster().loop().at(start + 10 * Micros.MILLISECOND, () -> lab.kill(leader));
        assertThat(lab.nats("stream backup ONE " + folder + "/one --chunk-size 1K --window-size 1K --no-progress")
                        .text())
                .endsWith(
                        "\n\nnats: error: snapshot failed: backup timed out after receiving no data for a long period\n");
        assertThat(lab.now() - start).isBetween(5 * Micros.SECOND, 6 * Micros.SECOND);
    }

    @Test
    void accountComesBackButForWhatWasInMemory(@TempDir Path folder) throws IOException {
        fill();
        lab.nats("stream add FLEETING --subjects fleeting --storage memory --defaults");
        assertThat(lab.nats("account backup " + folder + "/all --force").text())
                .contains("Backup Warnings: \n  FLEETING: memory streams do not support snapshots\n");
        lab.nats("stream rm ORDERS --force");
        lab.nats("stream rm FLEETING --force");
        String empty = lab.nats("account restore " + folder + "/all").text();
        assertThat(empty).endsWith("nats: error: restore failed: unexpected end of JSON input\n");
        Files.delete(folder.resolve("all/FLEETING/backup.json"));
        Files.delete(folder.resolve("all/FLEETING/stream.tar.s2"));
        Files.delete(folder.resolve("all/FLEETING"));
        lab.nats("account restore " + folder + "/all");
        assertThat(messages(STATE)).contains("200");
    }
}
