package wavetank.sim.run.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import wavetank.sim.run.ClusterFixture;

/** Tests {@code nats object} commands against simulated servers. */
final class ObjectCommandsIntegrationTest {
    private final ClusterFixture fixture = ClusterFixture.start(ClusterFixture.FIVE_SERVERS_WITH_ORDERS, 1);

    /** The file spans several chunks and contains every byte value. */
    @Test
    void putAndGetRoundTrip(@TempDir Path folder) throws IOException {
        byte[] content = new byte[300_000];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) (i * 31 >> 3);
        }
        Path file = Files.write(folder.resolve("file"), content);
        fixture.nats("object add FILES --replicas 3");
        assertThat(fixture.nats("object put FILES " + file + " --name copied").text())
                .contains("Size: 293 KiB\n", "Chunks: 3\n");
        assertThat(fixture.nats("object get FILES copied -O " + folder.resolve("copy"))
                        .text())
                .startsWith("Wrote: 293 KiB to ");
        assertThat(folder.resolve("copy")).hasBinaryContent(content);
    }

    @Test
    void replacedOrDeletedObjectsLeaveNoChunks(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");
        fixture.nats("object add FILES");
        fixture.nats("object put FILES " + file + " --name a --chunk-size 1");
        fixture.nats("object put FILES " + file + " --name a --chunk-size 2 --force");
        assertThat(fixture.nats("stream subjects OBJ_FILES --json").text()).contains("$O.FILES.C.", ": 2");
        fixture.nats("object del FILES a --force");
        assertThat(fixture.nats("stream subjects OBJ_FILES --json").text()).doesNotContain("$O.FILES.C.");
        assertThat(fixture.nats("object ls FILES").text()).isEqualTo("No entries found\n");
    }

    @Test
    void sealedStoreRejectsPut(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");
        fixture.nats("object add FILES");
        fixture.nats("object seal FILES --force");
        assertThat(fixture.nats("object put FILES " + file).text()).contains("invalid operation on sealed stream");
    }
}
