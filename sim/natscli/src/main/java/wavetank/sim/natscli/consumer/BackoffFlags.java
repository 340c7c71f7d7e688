package wavetank.sim.natscli.consumer;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CommandException;

/** {@code --backoff}: how long a consumer waits before each further delivery. */
final class BackoffFlags {
    private BackoffFlags() {}

    /** What the flags say; {@code none} takes a policy away. */
    static List<Long> parse(ParsedArgs args) throws CommandException {
        return args.string("backoff").equals("linear")
                ? linear(
                        args.durationNanos("backoff-min"),
                        args.durationNanos("backoff-max"),
                        args.number("backoff-steps"))
                : List.of();
    }

    /** jsm.go {@code LinearBackoffPeriods}: equal steps from the shorter one on. */
    static List<Long> linear(long min, long max, long steps) throws CommandException {
        if (steps < 1 || min == 0 || max == 0) {
            throw CommandException.of("could not determine backoff policy: required policy properties not supplied");
        }
        long from = Math.min(min, max);
        long step = (Math.max(min, max) - from) / steps;
        List<Long> periods = new ArrayList<>();
        for (long i = 0; i < steps; i++) {
            periods.add(from + i * step);
        }
        return periods;
    }
}
