package wavetank.sim.natscli.pubsub;

import java.time.temporal.ChronoUnit;
import java.util.List;
import wavetank.core.api.common.Headers;
import wavetank.sim.gocompat.GoTime;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.format.Humanize;

/** The {@code --schedule-*} flags of {@code publish}, which make a stream publish the message later or repeatedly. */
final class ScheduleFlags {
    private static final List<String> FLAGS = List.of(
            "schedule-after",
            "schedule-at",
            "schedule-cron",
            "schedule-dest",
            "schedule-every",
            "schedule-source",
            "schedule-ttl");

    private ScheduleFlags() {}

    static boolean isAnySet(ParsedArgs args) {
        return FLAGS.stream().anyMatch(args::isExplicit);
    }

    static void validate(ParsedArgs args) throws CommandException {
        boolean hasAfter = args.durationNanos("schedule-after") > 0;
        boolean hasEvery = args.durationNanos("schedule-every") > 0;
        boolean hasAt = !args.string("schedule-at").isEmpty();
        if (args.string("schedule-dest").isEmpty()) {
            throw CommandException.of("schedule destination is required when setting schedule properties");
        }
        if (args.isExplicit("schedule-after") && !hasAfter) {
            throw CommandException.of("--schedule-after must be greater than 0");
        }
        if (args.isExplicit("schedule-every") && !hasEvery) {
            throw CommandException.of("--schedule-every must be greater than 0");
        }
        if (hasAt && hasAfter) {
            throw CommandException.of("--schedule-at and --schedule-after are mutually exclusive");
        }
        if (hasEvery && (hasAt || hasAfter)) {
            throw CommandException.of("--schedule-every may not be used with --schedule-at or --schedule-after");
        }
        if (!args.string("schedule-cron").isEmpty() && (hasAt || hasAfter || hasEvery)) {
            throw CommandException.of(
                    "--schedule-at, --schedule-every and --schedule-after may not be used with --schedule-cron");
        }
        if (hasAt) {
            parseScheduleAt(args);
        }
    }

    private static String parseScheduleAt(ParsedArgs args) throws CommandException {
        try {
            return GoTime.parse(args.string("schedule-at"))
                    .truncatedTo(ChronoUnit.SECONDS)
                    .toString();
        } catch (JsonException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns the scheduling headers. As in the real CLI, the time for {@code --schedule-after} lacks the {@code @at}
     * prefix, so servers reject it.
     */
    static Headers toHeaders(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String pattern = args.string("schedule-cron");
        if (!args.string("schedule-at").isEmpty()) {
            pattern = "@at " + parseScheduleAt(args);
        } else if (args.durationNanos("schedule-after") > 0) {
            pattern = session.now()
                    .plusNanos(args.durationNanos("schedule-after"))
                    .truncatedTo(ChronoUnit.SECONDS)
                    .toString();
        } else if (args.durationNanos("schedule-every") > 0) {
            pattern = "@every " + Humanize.goDuration(args.durationNanos("schedule-every"));
        }
        Headers headers = withIfNotEmpty(Headers.NONE, "Nats-Schedule", pattern);
        headers = withIfNotEmpty(headers, "Nats-Schedule-Source", args.string("schedule-source"));
        long ttl = args.durationNanos("schedule-ttl");
        headers = withIfNotEmpty(headers, "Nats-Schedule-TTL", ttl > 0 ? Humanize.goDuration(ttl) : "");
        return headers.with("Nats-Schedule-Target", args.string("schedule-dest"));
    }

    private static Headers withIfNotEmpty(Headers headers, String name, String value) {
        return value.isEmpty() ? headers : headers.with(name, value);
    }
}
