package wavetank.sim.nats;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Lists that may be written with blanks or commas between their items. */
final class SubjectLists {
    private static final String SEPARATOR = "[\\s,]+";

    private SubjectLists() {}

    /** natscli {@code SplitString}. */
    static List<String> split(String text) {
        return Arrays.stream(text.split(SEPARATOR)).filter(s -> !s.isEmpty()).toList();
    }

    /** natscli {@code SplitCLISubjects}: each given value may be a list itself. */
    static List<String> splitAll(List<String> values) {
        return values.stream()
                .flatMap(s -> s.isEmpty() ? Stream.of(s) : split(s).stream())
                .toList();
    }
}
