package wavetank.sim.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import wavetank.core.kernel.Micros;

/** Runs the Java example of the README. */
final class ReadmeExampleTest {
    private static final Path SOURCE = Path.of("sim/engine/src/test/java/wavetank/sim/cluster/ReadmeExampleTest.java");

    @Property
    void groupElectsNewLeaderAfterKill(@ForAll long seed) {
        RaftSimulation simulation = new RaftSimulation(RaftSimulation.Spec.of(seed, 3));
        RaftSimulationGroup group = simulation.addGroup(0b111); // replicas on servers 0, 1 and 2
        simulation.awaitLeaders();
        int oldLeader = group.leader();
        simulation.kill(oldLeader);
        assertThat(simulation.runUntil(Micros.MINUTE, group::hasStableLeader)).isTrue();
        assertThat(group.leader()).isNotEqualTo(oldLeader);
    }

    @Example
    void readmeShowsThisCode() throws IOException {
        String readmeCode = Files.readString(Path.of("README.md")).replaceFirst("(?s).*```java\n(.*?)```.*", "$1");
        assertThat(Files.readString(SOURCE)).containsIgnoringWhitespaces(readmeCode);
    }
}
