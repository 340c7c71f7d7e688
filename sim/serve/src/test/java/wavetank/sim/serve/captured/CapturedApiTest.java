package wavetank.sim.serve.captured;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import wavetank.sim.run.RunResources;
import wavetank.sim.run.captured.JsonDiff;

/**
 * Replays every API request captured from real servers against simulated servers in the same state, and compares the
 * responses field by field, except for what {@link JsonDiff} masks.
 *
 * <p>{@code exchanges/differences.txt} must list exactly the remaining differences, with reasons. Each capture folder
 * has a seed with which the simulator makes the same random choices as the real servers did, and a script,
 * {@code exchanges/FOLDER.txt}, that forces the same leaders and placements (see {@link ExchangeReplay}).
 */
final class CapturedApiTest {
    private static final double MIN_MATCHING_PERCENT = 99;

    static final Map<String, Long> SEEDS = seeds();

    @Test
    void responsesMatchFieldByField() {
        List<KnownDifference> knownDifferences = loadKnownDifferences();
        List<String> undocumented = new ArrayList<>();
        int fieldCount = 0;
        int differenceCount = 0;
        for (Map.Entry<String, Long> entry : SEEDS.entrySet()) {
            ExchangeReplay replay = ExchangeReplay.replay(entry.getKey(), entry.getValue());
            JsonDiff diff = replay.differences();
            fieldCount += diff.fieldCount();
            differenceCount += diff.differences().size();
            print(entry.getKey(), replay, diff.fieldCount(), diff.differences().size());
            for (String difference : diff.differences()) {
                String text = entry.getKey().substring(0, 2) + "/" + difference;
                if (knownDifferences.stream().noneMatch(k -> k.matchAndMarkUsed(text))) {
                    undocumented.add(text);
                }
            }
        }
        System.out.printf(
                "all: %d of %d fields differ, %.2f %% equal%n",
                differenceCount, fieldCount, matchingPercent(fieldCount, differenceCount));
        assertThat(undocumented).as("undocumented differences").isEmpty();
        assertThat(knownDifferences.stream().filter(k -> !k.used).map(k -> k.pattern))
                .as("documented differences that did not occur")
                .isEmpty();
        assertThat(matchingPercent(fieldCount, differenceCount)).isGreaterThanOrEqualTo(MIN_MATCHING_PERCENT);
    }

    private static void print(String folder, ExchangeReplay replay, int fieldCount, int differenceCount) {
        System.out.printf(
                "%-40s %4d exchanges, %6d fields, %4d different, %.2f %% equal%n",
                folder,
                replay.exchangeCount(),
                fieldCount,
                differenceCount,
                matchingPercent(fieldCount, differenceCount));
    }

    private static double matchingPercent(int fieldCount, int differenceCount) {
        return 100.0 * (fieldCount - differenceCount) / fieldCount;
    }

    private static Map<String, Long> seeds() {
        Map<String, Long> seeds = new LinkedHashMap<>();
        seeds.put("01-docs-supercluster", 6L);
        seeds.put("02-admin-five-servers", 1L);
        seeds.put("03-reports-many-streams", 10L);
        seeds.put("04-meta-group", 4L);
        seeds.put("05-errors", 4L);
        seeds.put("06-lame-duck", 1L);
        seeds.put("08-offline-after-graceful-stop", 8L);
        seeds.put("09-leader-keeps-running-without-quorum", 1L);
        seeds.put("10-meta-without-quorum", 2L);
        seeds.put("11-meta-remove-raw-api", 5L);
        seeds.put("12-lame-duck-with-clients", 10L);
        seeds.put("13-misc", 1L);
        seeds.put("14-more-errors-and-pause", 3L);
        return seeds;
    }

    // ---- known differences

    /** A pattern for differences that have a documented reason. */
    private static final class KnownDifference {
        final Pattern pattern;
        boolean used;

        KnownDifference(String pattern) {
            this.pattern = Pattern.compile(pattern);
        }

        boolean matchAndMarkUsed(String difference) {
            boolean matches = pattern.matcher(difference).find();
            used |= matches;
            return matches;
        }
    }

    /** Loads the patterns. Each group of patterns follows a {@code #} comment that gives the reason. */
    private static List<KnownDifference> loadKnownDifferences() {
        return RunResources.resource("exchanges/differences.txt")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(KnownDifference::new)
                .toList();
    }
}
