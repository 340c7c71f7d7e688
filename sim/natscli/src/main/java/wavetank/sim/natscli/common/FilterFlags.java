package wavetank.sim.natscli.common;

import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CommandException;

/** What the flags say by which the tool's queries choose assets (jsm.go): the helpers that streams and consumers share. */
public final class FilterFlags {
    private FilterFlags() {}

    /** Nanoseconds of a flag whose text is looked at only when the command runs. */
    public static long parseDuration(ParsedArgs args, String flag) throws CommandException {
        try {
            return FiskDurations.parse(args.string(flag));
        } catch (FiskDurations.InvalidDurationException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /** A pattern that may match anywhere. */
    public static Pattern parsePattern(ParsedArgs args, String flag) throws CommandException {
        try {
            return Pattern.compile(args.string(flag));
        } catch (PatternSyntaxException e) {
            throw CommandException.of("error parsing regexp: " + e.getDescription() + ": `" + e.getPattern() + "`");
        }
    }

    /** At most so many; inverted at least so many. */
    public static boolean isAtMost(long value, long limit, boolean invert) {
        return invert ? value >= limit : value <= limit;
    }

    /** Some, but fewer than that; inverted more than that. A limit of 0 is none. */
    public static boolean isFewerThan(long value, long limit, boolean invert) {
        return limit == 0 || (invert ? value > limit : value > 0 && value < limit);
    }
}
