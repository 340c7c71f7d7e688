package wavetank.testkit.guide;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import wavetank.testkit.Cluster;
import wavetank.testkit.ClusterAssertions;
import wavetank.testkit.StreamHandle;

/** Runs the Java example of the README. */
final class ReadmeExampleTest {
    private static final Path SOURCE =
            Path.of("sim/testkit/src/test/java/wavetank/testkit/guide/ReadmeExampleTest.java");

    @Property(tries = 200)
    void acknowledgedMessageSurvivesLeaderFailure(@ForAll long seed) {
        Cluster cluster = Cluster.builder().servers(3).seed(seed).build();
        StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
        cluster.publish("orders.new", new byte[16]);
        cluster.kill(orders.leader().orElseThrow());
        cluster.runUntil(() -> orders.leader().isPresent(), Duration.ofSeconds(30));
        ClusterAssertions.assertThat(cluster).hasNoLostMessages();
    }

    @Example
    void readmeShowsThisCode() throws IOException {
        String readmeCode = Files.readString(Path.of("README.md")).replaceFirst("(?s).*```java\n(.*?)```.*", "$1");
        assertThat(Files.readString(SOURCE)).containsIgnoringWhitespaces(readmeCode);
    }
}
