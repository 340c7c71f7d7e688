package wavetank.sim.natscli;

import java.util.Map;
import java.util.TreeMap;
import wavetank.sim.testdata.GoldenFiles;

/** The captures that the simulated CLI is known not to reproduce. */
final class KnownCaptureDifferences {
    private KnownCaptureDifferences() {}

    /** Returns the reason for each difference, by capture name. */
    static Map<String, String> reasonsByCapture() {
        Map<String, String> reasons = new TreeMap<>();
        for (String line : GoldenFiles.read("natscli/exceptions.tsv").lines().toList()) {
            if (!line.startsWith("#")) {
                String[] fields = line.split("\t", 2);
                reasons.put(fields[0], fields[1]);
            }
        }
        return reasons;
    }
}
