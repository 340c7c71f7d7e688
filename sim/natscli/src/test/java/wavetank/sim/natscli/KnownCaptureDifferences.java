package wavetank.sim.natscli;

import java.util.Map;
import java.util.TreeMap;

/** Captures that the replica does not reproduce, each with its reason. */
final class KnownCaptureDifferences {
    private KnownCaptureDifferences() {}

    /** Reasons by the captures' names. */
    static Map<String, String> reasonsByCapture() {
        Map<String, String> reasons = new TreeMap<>();
        for (String line :
                CommandCapture.readResource("/natscli/exceptions.tsv").lines().toList()) {
            if (!line.startsWith("#")) {
                String[] fields = line.split("\t", 2);
                reasons.put(fields[0], fields[1]);
            }
        }
        return reasons;
    }
}
