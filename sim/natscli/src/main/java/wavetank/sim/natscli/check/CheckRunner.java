package wavetank.sim.natscli.check;

import java.io.IOException;
import java.util.SortedMap;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/**
 * Shared support for the {@code server check} commands: threshold lookup, output and exit status. Any error during a
 * check is reported as critical.
 */
final class CheckRunner {
    /** The body of a check, which adds its findings to the result. */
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

    /**
     * Returns a numeric threshold from the metadata of the stream or consumer, else from the flag; 0 if neither sets
     * it.
     */
    static long threshold(ParsedArgs args, SortedMap<String, String> metadata, String name) {
        String override = metadata.getOrDefault(METADATA_PREFIX + name, "");
        if (override.matches("\\d{1,18}")) {
            return Long.parseLong(override);
        }
        return Math.max(0, args.number(name));
    }

    /** Returns a threshold in seconds from the metadata of the stream or consumer, else from the flag. */
    static double thresholdSeconds(ParsedArgs args, SortedMap<String, String> metadata, String name) {
        String override = metadata.getOrDefault(METADATA_PREFIX + name, "");
        try {
            return override.isEmpty() ? flagSeconds(args, name) : toSeconds(FiskDurations.parse(override));
        } catch (FiskDurations.InvalidDurationException e) {
            return flagSeconds(args, name);
        }
    }

    /** Returns a duration flag in seconds. */
    static double flagSeconds(ParsedArgs args, String name) {
        return args.durationNanos(name) / NANOS_PER_SECOND;
    }

    static double toSeconds(long nanos) {
        return nanos / NANOS_PER_SECOND;
    }

    /** Formats seconds as a Go duration. */
    static String formatSeconds(double seconds) {
        return DurationStrings.format((long) (seconds * NANOS_PER_SECOND));
    }
}
