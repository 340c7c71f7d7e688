package wavetank.sim.check;

import java.util.List;

/**
 * A violated invariant, with the expected and the actual state.
 *
 * @param at virtual time in µs
 * @param servers indexes of the servers involved, ending with the one on which it was detected; may be empty
 * @param count number of occurrences
 */
public record Violation(
        Invariant invariant,
        Severity severity,
        long at,
        String group,
        List<Integer> servers,
        long count,
        String expected,
        String actual) {
    public Violation {
        servers = List.copyOf(servers);
    }

    /** Creates a violation that occurred once. */
    public Violation(
            Invariant invariant,
            Severity severity,
            long at,
            String group,
            List<Integer> servers,
            String expected,
            String actual) {
        this(invariant, severity, at, group, servers, 1, expected, actual);
    }

    /** Creates a violation that occurred once, with severity {@link Severity#VIOLATION}. */
    public Violation(
            Invariant invariant, long at, String group, List<Integer> servers, String expected, String actual) {
        this(invariant, Severity.VIOLATION, at, group, servers, expected, actual);
    }
}
