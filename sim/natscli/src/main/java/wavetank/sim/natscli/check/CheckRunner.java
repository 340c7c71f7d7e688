package wavetank.sim.natscli.check;

import java.io.IOException;
import java.util.SortedMap;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/** One {@code server check}: where thresholds come from, how it ends. What goes wrong on the way is critical, too. */
final class CheckRunner {
    /** What is looked at. */
    interface Probe {
        void run(CheckResult result) throws CommandException;
    }

    private static final String METADATA_PREFIX = "io.nats.monitor.";
    private static final double NANOS_PER_SECOND = 1e9;

    private CheckRunner() {}

    static int run(CliSession session, String suite, String name, Probe probe) throws CommandException {
        CheckResult result = new CheckResult(suite, name);
        try {
            probe.run(result);
        } catch (CommandException e) {
            result.critical(e.message());
        }
        ParsedArgs args = session.args();
        String format = args.string("format");
        String text = result.render(format, args.string("namespace"), session.reportContext());
        String file = args.string("outfile");
        if (file.isEmpty()) {
            session.print(text);
        } else {
            try {
                session.files().write(file, text);
            } catch (IOException e) {
                throw CommandException.of("temp file failed: " + e.getMessage());
            }
        }
        return format.equals("prometheus") ? 0 : result.exitCode();
    }

    /** A number that an asset's metadata sets, or else a flag; 0 where neither does. */
    static long threshold(ParsedArgs args, SortedMap<String, String> metadata, String name) {
        String override = metadata.getOrDefault(METADATA_PREFIX + name, "");
        if (override.matches("\\d{1,18}")) {
            return Long.parseLong(override);
        }
        return Math.max(0, args.number(name));
    }

    /** Seconds that an asset's metadata sets, or else a flag. */
    static double seconds(ParsedArgs args, SortedMap<String, String> metadata, String name) {
        String override = metadata.getOrDefault(METADATA_PREFIX + name, "");
        try {
            return override.isEmpty() ? seconds(args, name) : seconds(FiskDurations.parse(override));
        } catch (FiskDurations.InvalidDurationException e) {
            return seconds(args, name);
        }
    }

    /** Seconds of a flag. */
    static double seconds(ParsedArgs args, String name) {
        return args.durationNanos(name) / NANOS_PER_SECOND;
    }

    static double seconds(long nanos) {
        return nanos / NANOS_PER_SECOND;
    }

    /** Seconds as Go prints a duration of them. */
    static String formatSeconds(double seconds) {
        return DurationStrings.format((long) (seconds * NANOS_PER_SECOND));
    }
}
