package wavetank.sim.natscli.common;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Lists that may be written with blanks or commas between their items. */
public final class SubjectLists {
    private static final String SEPARATOR = "[\\s,]+";

    private SubjectLists() {}

    /** natscli {@code SplitString}. */
    public static List<String> split(String text) {
        return Arrays.stream(text.split(SEPARATOR)).filter(s -> !s.isEmpty()).toList();
    }

    /** natscli {@code SplitCLISubjects}: each given value may be a list itself. */
    public static List<String> splitAll(List<String> values) {
        return values.stream()
                .flatMap(s -> s.isEmpty() ? Stream.of(s) : split(s).stream())
                .toList();
    }
}
