package wavetank.sim.scenario.conf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Warnings about configuration settings that are not simulated or whose values were assumed. */
final class ConfWarnings {
    /** Maximum number of other files listed in one warning. */
    private static final int MAX_LISTED_FILES = 3;

    private final Map<String, List<ConfLocation>> locationsByText = new LinkedHashMap<>();

    void add(ConfLocation location, String text) {
        locationsByText.computeIfAbsent(text, t -> new ArrayList<>()).add(location);
    }

    /**
     * Returns one line per warning, such as {@code n1.conf:12:3: warning: …}. Identical warnings from several files are
     * merged.
     */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        locationsByText.forEach(
                (text, locations) -> lines.add(locations.get(0) + ": warning: " + text + formatOtherFiles(locations)));
        return lines;
    }

    private static String formatOtherFiles(List<ConfLocation> locations) {
        List<String> files = locations.stream()
                .map(ConfLocation::file)
                .distinct()
                .filter(file -> !file.equals(locations.get(0).file()))
                .toList();
        if (files.isEmpty()) {
            return "";
        }
        String more = files.size() > MAX_LISTED_FILES ? " and " + (files.size() - MAX_LISTED_FILES) + " more" : "";
        return " (also in " + String.join(", ", files.subList(0, Math.min(MAX_LISTED_FILES, files.size()))) + more
                + ")";
    }
}
