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
 * Talks that a real cluster of three has had with its clients ({@link TalkRecorder}), had again: clients hear the same. What reaches one subscription is compared in order;
 * which of two subscriptions is first is chance there.
 */
final class TalksTest {
    private static final Theatre THEATRE = Theatre.of("C1:3", 1);

    static Stream<Path> talks() throws IOException, URISyntaxException {
        Path folder = Path.of(Objects.requireNonNull(TalksTest.class.getResource("/serve/talks"))
                .toURI());
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("talks")
    void clientsHearWhatTheRealServersSaid(Path file) throws IOException {
        List<String> real = Files.readAllLines(file);
        assertThat(bySubscription(Talk.play(real, new TalkOnStage(THEATRE)))).isEqualTo(bySubscription(real));
    }

    private static List<String> bySubscription(List<String> transcript) {
        List<String> sorted = new ArrayList<>();
        Map<String, List<String>> heard = new TreeMap<>();
        for (String line : transcript) {
            if (line.startsWith("  ")) {
                heard.computeIfAbsent(line.strip().split(" ")[0], sid -> new ArrayList<>())
                        .add(line);
            } else {
                heard.values().forEach(sorted::addAll);
                heard.clear();
                sorted.add(line);
            }
        }
        heard.values().forEach(sorted::addAll);
        return sorted;
    }
}
