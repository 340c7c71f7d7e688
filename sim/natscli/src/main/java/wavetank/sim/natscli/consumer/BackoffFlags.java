package wavetank.sim.natscli.consumer;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CommandException;

/** The {@code --backoff} flags, which set the delay before each redelivery. */
final class BackoffFlags {
    private BackoffFlags() {}

    /** Returns the delays (ns) that the flags select; empty for {@code none}. */
    static List<Long> parse(ParsedArgs args) throws CommandException {
        return args.string("backoff").equals("linear")
                ? linear(
                        args.durationNanos("backoff-min"),
                        args.durationNanos("backoff-max"),
                        args.number("backoff-steps"))
                : List.of();
    }

    /** Returns evenly spaced delays (ns), starting at the smaller bound (jsm.go {@code LinearBackoffPeriods}). */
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
