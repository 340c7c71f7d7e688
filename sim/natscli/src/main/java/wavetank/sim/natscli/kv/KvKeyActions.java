package wavetank.sim.natscli.kv;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.OrderedPushConsumer;
import wavetank.sim.natscli.common.Confirmations;
import wavetank.sim.natscli.format.Humanize;

/** Implementations of the {@code kv} commands that act on keys. */
public final class KvKeyActions {
    private KvKeyActions() {}

    private static KvBucket openBucket(CliSession session) throws CommandException {
        return KvBucket.open(session, session.args().argument("bucket"));
    }

    private static String key(CliSession session) {
        return session.args().argument("key");
    }

    // ---- writing

    static int put(CliSession session) throws CommandException {
        openBucket(session).put(key(session), readValue(session));
        return echoValue(session);
    }

    static int create(CliSession session) throws CommandException {
        openBucket(session).create(key(session), readValue(session), ttl(session));
        return echoValue(session);
    }

    static int update(CliSession session) throws CommandException {
        openBucket(session)
                .update(key(session), readValue(session), session.args().numberArgument("revision"));
        return echoValue(session);
    }

    /** Returns the value argument or, if it is absent, all of stdin. */
    private static Payload readValue(CliSession session) {
        ParsedArgs args = session.args();
        return args.hasArgument("value") ? Payload.of(args.argument("value")) : readStdin(session);
    }

    public static Payload readStdin(CliSession session) {
        StringBuilder text = new StringBuilder();
        for (String line = session.readLine(); !line.isEmpty(); line = session.readLine()) {
            text.append(line);
        }
        return Payload.of(text.toString());
    }

    private static String ttl(CliSession session) {
        long ttl = session.args().durationNanos("ttl");
        return ttl == 0 ? "" : Humanize.goDuration(ttl);
    }

    /** Prints the value argument. Like the real CLI, it does not echo a value read from stdin. */
    private static int echoValue(CliSession session) {
        session.printLine(session.args().argument("value"));
        return 0;
    }

    static int del(CliSession session) throws CommandException {
        KvBucket bucket = openBucket(session);
        if (KvBucketActions.confirmUnlessForced(
                session, "Delete key " + bucket.name() + " > " + key(session) + "?", "Skipping delete")) {
            bucket.delete(key(session));
        }
        return 0;
    }

    static int purge(CliSession session) throws CommandException {
        KvBucket bucket = openBucket(session);
        if (KvBucketActions.confirmUnlessForced(
                session, "Purge key " + bucket.name() + " > " + key(session) + "?", "Skipping purge")) {
            bucket.purge(key(session), ttl(session));
        }
        return 0;
    }

    /** Writes an old revision's value again. Fails if the key changes concurrently. */
    static int revert(CliSession session) throws CommandException {
        KvBucket bucket = openBucket(session);
        List<KvEntry> history = readHistory(session, bucket);
        long revision = session.args().numberArgument("revision");
        KvEntry oldEntry = bucket.get(key(session), revision);
        if (!session.args().isTrue("force")) {
            session.print("Revision: " + revision + "\n\n" + KvTables.toPrintable(oldEntry.value()) + "\n\n");
            if (!Confirmations.confirm(session, "Really revert to revision " + revision)) {
                return 0;
            }
        }
        long latestRevision = history.get(history.size() - 1).revision();
        bucket.update(key(session), oldEntry.value(), latestRevision);
        return history(session);
    }

    // ---- reading

    static int get(CliSession session) throws CommandException {
        KvEntry entry = openBucket(session).get(key(session), session.args().number("revision"));
        if (session.args().isTrue("raw")) {
            session.print(entry.value().text());
        } else {
            session.print(entry.bucket() + " > " + entry.key() + " revision: " + entry.revision() + " created @ "
                    + Humanize.localTime(entry.created(), session.zone()) + "\n\n"
                    + KvTables.toPrintable(entry.value()) + "\n\n");
        }
        return 0;
    }

    static int history(CliSession session) throws CommandException {
        KvBucket bucket = openBucket(session);
        session.print(KvTables.renderHistory(
                bucket.name(), key(session), readHistory(session, bucket), session.reportContext()));
        return 0;
    }

    private static List<KvEntry> readHistory(CliSession session, KvBucket bucket) throws CommandException {
        List<KvEntry> entries = bucket.readAll(bucket.watchOptions(key(session), DeliverPolicy.ALL));
        if (entries.isEmpty()) {
            throw CommandException.of(KvBucket.KEY_NOT_FOUND);
        }
        return entries;
    }

    static int ls(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        KvBucket bucket;
        try {
            session.connection();
        } catch (CommandException e) {
            throw e.withContext("unable to prepare js helper");
        }
        try {
            bucket = openBucket(session);
        } catch (CommandException e) {
            throw e.withContext("unable to load bucket");
        }
        OrderedPushConsumer.WatchOptions latestPerKey =
                bucket.watchOptions(keyPattern(args), DeliverPolicy.LAST_PER_SUBJECT);
        List<KvEntry> keys = bucket.readAll(latestPerKey.withoutBodies()).stream()
                .filter(KvEntry::hasValue)
                .toList();
        if (args.isTrue("verbose")) {
            List<KvEntry> entries = new ArrayList<>();
            for (KvEntry entry : keys) {
                entries.add(bucket.get(entry.key(), 0));
            }
            session.print(KvTables.renderContents(
                    bucket.name(), entries, args.isTrue("display-value"), session.reportContext()));
        } else {
            keys.forEach(entry -> session.printLine(entry.key()));
        }
        if (keys.isEmpty()) {
            session.printLine("No keys found in bucket");
        }
        return 0;
    }

    private static String keyPattern(ParsedArgs args) {
        return args.hasArgument("key") ? args.argument("key") : ">";
    }

    static int watch(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        KvBucket bucket = openBucket(session);
        boolean showDeletes = args.isTrue("deletes");
        bucket.watch(watchOptions(bucket, args), entry -> {
                    if (showDeletes || entry.hasValue()) {
                        session.printLine(formatEntry(session, entry));
                    }
                })
                .runUntilInterrupted();
        return 0;
    }

    private static OrderedPushConsumer.WatchOptions watchOptions(KvBucket bucket, ParsedArgs args)
            throws CommandException {
        if (args.isTrue("updates") && args.isTrue("history")) {
            throw CommandException.of(
                    "nats: invalid jetstream option: updates only cannot be used with include history");
        }
        DeliverPolicy initialPolicy = args.isTrue("history") ? DeliverPolicy.ALL : DeliverPolicy.LAST_PER_SUBJECT;
        OrderedPushConsumer.WatchOptions options =
                bucket.watchOptions(keyPattern(args), args.isTrue("updates") ? DeliverPolicy.NEW : initialPolicy);
        return args.number("revision") > 0 ? options.startingAt(args.number("revision")) : options;
    }

    private static String formatEntry(CliSession session, KvEntry entry) {
        String prefix = "[" + Humanize.localTime(entry.created(), session.zone()) + "] " + entry.operation() + " "
                + entry.bucket() + " > " + entry.key();
        return entry.hasValue() ? prefix + ": " + entry.value().text() : prefix;
    }
}
