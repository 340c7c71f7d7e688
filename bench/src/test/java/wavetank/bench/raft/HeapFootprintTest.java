package wavetank.bench.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the heap limits in a separate JVM. The results do not depend on the machine's speed. */
class HeapFootprintTest {
    @Test
    void idleGroupUsesAtMostOneKibibyteAndEntryAtMostEightBytes() throws IOException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx1g",
                        "-XX:+UseSerialGC",
                        "-XX:MarkSweepDeadRatio=0",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HeapFootprint.class.getName())
                .redirectErrorStream(true)
                .start();
        String table = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(bytes(table, "total excluding strings")).as(table).isBetween(256.0, 1_024.0);
        for (String labelSuffix : List.of("3 logs, 1 ", "3 logs, 500 ", "5 logs, 1 ", "5 logs, 500 ")) {
            assertThat(bytes(table, "per entry in " + labelSuffix)).as(table).isBetween(4.0, 8.0);
        }
    }

    private static double bytes(String table, String label) {
        return table.lines()
                .filter(line -> line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(0, line.indexOf(label))))
                .sum();
    }
}
