package wavetank.sim.scenario.conf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the user of the files should know: that something in them is not simulated, or assumed. */
final class ConfWarnings {
    /** As many other files as a note names. */
    private static final int MAX_LISTED_FILES = 3;

    private final Map<String, List<ConfLocation>> locationsByText = new LinkedHashMap<>();

    void add(ConfLocation location, String text) {
        locationsByText.computeIfAbsent(text, t -> new ArrayList<>()).add(location);
    }

    /** A line for each note: {@code n1.conf:12:3: warning: …}; what several files have in common is said once. */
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
        return " (as in " + String.join(", ", files.subList(0, Math.min(MAX_LISTED_FILES, files.size()))) + more + ")";
    }
}
