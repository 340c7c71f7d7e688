package wavetank.sim.natscli.common;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Parser of lists whose items are separated by whitespace or commas. */
public final class SubjectLists {
    private static final String SEPARATOR = "[\\s,]+";

    private SubjectLists() {}

    /** Splits a list and drops empty items (natscli {@code SplitString}). */
    public static List<String> split(String text) {
        return Arrays.stream(text.split(SEPARATOR)).filter(s -> !s.isEmpty()).toList();
    }

    /** Splits each flag value and concatenates the results (natscli {@code SplitCLISubjects}). */
    public static List<String> splitAll(List<String> values) {
        return values.stream()
                .flatMap(s -> s.isEmpty() ? Stream.of(s) : split(s).stream())
                .toList();
    }
}
