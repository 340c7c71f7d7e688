package wavetank.bench;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** The limits of the heap, counted in a Java machine of their own: they do not depend on how quick it is. */
class GroupHeapTest {
    @Test
    void anIdleGroupTakesAKibibyteAndAnEntrySixteenBytesAtMost() throws IOException {
        Process count = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        "-XX:MarkSweepDeadRatio=0",
                        "-cp",
                        System.getProperty("java.class.path"),
                        GroupHeap.class.getName())
                .redirectErrorStream(true)
                .start();
        String table = new String(count.getInputStream().readAllBytes(), UTF_8);
        assertThat(bytes(table, "without its name")).as(table).isBetween(256.0, 1_024.0);
        assertThat(bytes(table, "an entry in three logs, itself apart, with 100"))
                .as(table)
                .isBetween(4.0, 16.0);
    }

    private static double bytes(String table, String what) {
        return table.lines()
                .filter(line -> line.contains(what))
                .mapToDouble(line -> Double.parseDouble(line.substring(0, line.indexOf(what))))
                .sum();
    }
}
