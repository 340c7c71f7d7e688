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
 * Replays every captured request against simulated servers in the same state, and compares the responses field by
 * field, except for what {@link JsonDiff} masks.
 *
 * <p>{@code exchanges/differences.txt} must list exactly the remaining differences, with reasons. Each seed was chosen
 * to match the random choices of its capture. Leaders and placements are pinned by the folder's script,
 * {@code exchanges/FOLDER.txt} (see {@link ExchangeReplay}).
 */
final class CapturedApiTest {
    private static final double MIN_EQUAL_PERCENT = 99;

    static final Map<String, Long> SEEDS = seeds();

    @Test
    void responsesMatchFieldByField() {
        List<KnownDifference> known = loadKnownDifferences();
        List<String> unknown = new ArrayList<>();
        int fields = 0;
        int different = 0;
        for (Map.Entry<String, Long> entry : SEEDS.entrySet()) {
            ExchangeReplay session = ExchangeReplay.replay(entry.getKey(), entry.getValue());
            JsonDiff diff = session.differences();
            fields += diff.fieldCount();
            different += diff.differences().size();
            print(entry.getKey(), session, diff.fieldCount(), diff.differences().size());
            for (String difference : diff.differences()) {
                String text = entry.getKey().substring(0, 2) + "/" + difference;
                if (known.stream().noneMatch(k -> k.covers(text))) {
                    unknown.add(text);
                }
            }
        }
        System.out.printf(
                "all: %d of %d fields differ, %.2f %% equal%n", different, fields, equalPercent(fields, different));
        assertThat(unknown).as("undocumented differences").isEmpty();
        assertThat(known.stream().filter(k -> !k.used).map(k -> k.pattern))
                .as("documented differences that did not occur")
                .isEmpty();
        assertThat(equalPercent(fields, different)).isGreaterThanOrEqualTo(MIN_EQUAL_PERCENT);
    }

    private static void print(String folder, ExchangeReplay session, int fields, int different) {
        System.out.printf(
                "%-40s %4d exchanges, %6d fields, %4d different, %.2f %% equal%n",
                folder, session.exchangeCount(), fields, different, equalPercent(fields, different));
    }

    private static double equalPercent(int fields, int different) {
        return 100.0 * (fields - different) / fields;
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

        boolean covers(String difference) {
            boolean covers = pattern.matcher(difference).find();
            used |= covers;
            return covers;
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
