package wavetank.sim.run.server;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;

/**
 * Compares cluster log lines with those of nats-server 2.14.5 after the same actions: their text, their level and how
 * many servers write them. Server names are masked because they depend on the election.
 */
final class ServerLogTest {
    private static final GroupRef STREAM = new GroupRef.Stream("ADV");
    private static final GroupRef CONSUMER = new GroupRef.Consumer("ADV", "CON");
    private static final Pattern LINE = Pattern.compile("log +\\S+ +(\\S+) +(.*(?:JetStream cluster|Self is new).*)");

    private final ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS, 1);
    private final List<String> logged = new ArrayList<>();

    @BeforeEach
    void createStreamAndConsumer() {
        fixture.run().trace(this::collect);
        fixture.nats("stream add ADV --subjects adv.> --replicas 3 --defaults");
        fixture.nats("consumer add ADV CON --pull --defaults");
        fixture.advance(3 * SECOND);
        logged.clear();
    }

    private void collect(String line) {
        Matcher log = LINE.matcher(line.strip());
        if (log.find()) {
            logged.add(log.group(1) + " " + log.group(2).replaceAll("n\\d-c1", "SERVER"));
        }
    }

    private void runAndWait(String command) {
        assertThat(fixture.nats(command).exit()).as(command).isZero();
        fixture.advance(5 * SECOND);
    }

    private void colocateLeaders() {
        while (!fixture.leader(STREAM).equals(fixture.leader(CONSUMER))) {
            runAndWait("consumer cluster step-down ADV CON");
        }
        logged.clear();
    }

    @Test
    void streamStepDownLogsNewLeader() {
        runAndWait("stream cluster step-down ADV");
        assertThat(logged).containsExactly("INFO JetStream cluster new stream leader for 'APP > ADV'");
    }

    @Test
    void metaStepDownIsLoggedByEveryServer() {
        fixture.request(fixture.server("n1-c1"), "admin", "$JS.API.META.LEADER.STEPDOWN", "{}");
        fixture.advance(3 * SECOND);
        assertThat(logged)
                .containsExactlyInAnyOrder(
                        "INFO JetStream cluster no metadata leader",
                        "INFO Self is new JetStream cluster metadata leader",
                        "INFO JetStream cluster new metadata leader: SERVER/C1",
                        "INFO JetStream cluster new metadata leader: SERVER/C1",
                        "INFO JetStream cluster new metadata leader: SERVER/C1",
                        "INFO JetStream cluster new metadata leader: SERVER/C1");
    }

    @Test
    void replacingFollowerLogsDuplicateAssignmentWarnings() {
        colocateLeaders();
        runAndWait("stream cluster peer-remove ADV "
                + fixture.followers(STREAM).get(0).name() + " --force");
        assertThat(logged)
                .containsExactly(
                        "WARN JetStream cluster detected duplicate assignment for stream \"ADV\" for account \"APP\"",
                        "WARN JetStream cluster detected duplicate assignment for stream \"ADV\" for account \"APP\"");
    }

    @Test
    void killingMetaLeaderLogsNewLeaderOnSurvivors() {
        SimServer leader = fixture.leaderOf(ClusterFixture.META);
        fixture.kill(leader);
        fixture.advance(15 * SECOND);
        assertThat(logged)
                .filteredOn(line -> line.contains("metadata"))
                .containsExactlyInAnyOrder(
                        "INFO Self is new JetStream cluster metadata leader",
                        "INFO JetStream cluster new metadata leader: SERVER/C1",
                        "INFO JetStream cluster new metadata leader: SERVER/C1",
                        "INFO JetStream cluster new metadata leader: SERVER/C1");
    }

    @Test
    void quorumLossIsLoggedForStreamAndConsumer() {
        colocateLeaders();
        fixture.kill(fixture.followers(STREAM).toArray(SimServer[]::new));
        fixture.advance(25 * SECOND);
        assertThat(logged)
                .filteredOn(line -> !line.contains("metadata"))
                .containsExactlyInAnyOrder(
                        "WARN JetStream cluster stream 'APP > ADV' has NO quorum, stalled",
                        "WARN JetStream cluster consumer 'APP > ADV > CON' has NO quorum, stalled.");
    }
}
