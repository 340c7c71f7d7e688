package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays wire transcripts recorded from a real three-server cluster ({@link WireTranscriptRecorder}) and compares the
 * received messages. Order is compared within each subscription; across subscriptions it varies on real servers.
 */
final class WireTranscriptTest {
    private static final ProtocolHarness HARNESS = ProtocolHarness.of("C1:3", 1);

    static Stream<Path> transcripts() throws IOException, URISyntaxException {
        Path folder = Path.of(Objects.requireNonNull(WireTranscriptTest.class.getResource("/serve/transcripts"))
                .toURI());
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("transcripts")
    void clientsReceiveSameMessagesAsFromRealServers(Path file) throws IOException {
        List<String> recorded = Files.readAllLines(file);
        assertThat(bySubscription(WireTranscript.run(recorded, new SimulatedTranscriptTransport(HARNESS))))
                .isEqualTo(bySubscription(recorded));
    }

    private static List<String> bySubscription(List<String> transcript) {
        List<String> sorted = new ArrayList<>();
        Map<String, List<String>> received = new TreeMap<>();
        for (String line : transcript) {
            if (line.startsWith("  ")) {
                received.computeIfAbsent(line.strip().split(" ")[0], sid -> new ArrayList<>())
                        .add(line);
            } else {
                received.values().forEach(sorted::addAll);
                received.clear();
                sorted.add(line);
            }
        }
        received.values().forEach(sorted::addAll);
        return sorted;
    }
}
