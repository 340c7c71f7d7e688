package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.model.writer.CommentSource;

/**
 * The assumptions and omissions made while importing a real cluster, written as comments in the generated scenario.
 * Each note appears once, with a few of the affected items as examples. Individual items can also have inline comments.
 */
final class ImportNotes implements CommentSource {
    private record Note(String section, String text) {}

    private static final int MAX_EXAMPLES = 3;

    private final Map<Note, Set<String>> notes = new LinkedHashMap<>();
    private final SortedMap<String, List<String>> inlineComments = new TreeMap<>();

    /** Adds a note. {@code section} is the top-level scenario key that it concerns. */
    void add(String section, String text) {
        notes.computeIfAbsent(new Note(section, text), note -> new LinkedHashSet<>());
    }

    /** Adds a note if it is new, and adds {@code name} to the items that it affects. */
    void add(String section, String text, String name) {
        notes.computeIfAbsent(new Note(section, text), note -> new LinkedHashSet<>())
                .add(name);
    }

    /** Adds an inline comment for the item that {@link CommentSource#inlineComment} identifies by this key. */
    void addInline(String key, String text) {
        inlineComments.computeIfAbsent(key, unused -> new ArrayList<>()).add(text);
    }

    @Override
    public List<String> commentsAbove(String section) {
        List<String> lines = new ArrayList<>();
        notes.forEach((note, names) -> {
            if (note.section().equals(section)) {
                lines.add(line(note, names));
            }
        });
        return lines;
    }

    @Override
    public String inlineComment(String key) {
        return String.join("; ", inlineComments.getOrDefault(key, List.of()));
    }

    List<String> all() {
        List<String> lines = new ArrayList<>();
        notes.forEach((note, names) -> lines.add(line(note, names)));
        return lines;
    }

    private static String line(Note note, Set<String> names) {
        if (names.isEmpty()) {
            return note.text();
        }
        String examples = String.join(", ", names.stream().limit(MAX_EXAMPLES).toList());
        int others = names.size() - MAX_EXAMPLES;
        return note.text() + ": " + examples + (others > 0 ? " and " + others + " more" : "");
    }
}
