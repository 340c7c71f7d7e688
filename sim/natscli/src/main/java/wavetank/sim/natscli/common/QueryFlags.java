package wavetank.sim.natscli.common;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CommandException;

/** Flag parsing and threshold tests shared by the stream and consumer queries (jsm.go). */
public final class QueryFlags {
    private QueryFlags() {}

    /** Parses a string flag as a duration (ns). */
    public static long parseDuration(ParsedArgs args, String flag) throws CommandException {
        try {
            return FiskDurations.parse(args.string(flag));
        } catch (FiskDurations.InvalidDurationException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /** Compiles a string flag as a regular expression. */
    public static Pattern parsePattern(ParsedArgs args, String flag) throws CommandException {
        try {
            return Pattern.compile(args.string(flag));
        } catch (PatternSyntaxException e) {
            throw CommandException.of("error parsing regexp: " + e.getDescription() + ": `" + e.getPattern() + "`");
        }
    }

    /** Returns whether {@code value <= limit} or, if inverted, {@code value >= limit}. */
    public static boolean matchesMaximum(long value, long limit, boolean invert) {
        return invert ? value >= limit : value <= limit;
    }

    /**
     * Returns whether {@code 0 < value < limit} or, if inverted, {@code value > limit}. A limit of 0 matches
     * everything.
     */
    public static boolean matchesFewerThan(long value, long limit, boolean invert) {
        return limit == 0 || (invert ? value > limit : value > 0 && value < limit);
    }
}
