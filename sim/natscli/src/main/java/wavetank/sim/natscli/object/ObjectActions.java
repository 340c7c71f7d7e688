package wavetank.sim.natscli.object;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.sim.json.natscli.ObjectInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.OrderedPushConsumer;
import wavetank.sim.natscli.common.Confirmations;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.kv.KvBucketActions;
import wavetank.sim.natscli.kv.KvKeyActions;
import wavetank.sim.natscli.pubsub.PublishAction;

/** Implementations of the {@code object} commands that act on individual objects. */
final class ObjectActions {
    private static final long DEFAULT_CHUNK_BYTES = 128 * 1024;

    private ObjectActions() {}

    private static ObjectBucket openStore(CliSession session) throws CommandException {
        return ObjectBucket.open(session, session.args().argument("bucket"));
    }

    static int put(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String file = args.argument("file");
        if (!file.isEmpty() && !session.files().exists(file)) {
            throw CommandException.of("path '" + file + "' does not exist");
        }
        ObjectBucket store = openStore(session);
        String name = args.string("name").isEmpty() ? file : args.string("name");
        if (name.isEmpty()) {
            throw CommandException.of("--name is required when reading from stdin");
        }
        Optional<ObjectBucket.Entry> existing =
                store.find(name).filter(entry -> !entry.object().deleted());
        if (existing.isPresent() && !args.isTrue("force")) {
            printObjectInfo(session, existing.get());
            session.printLine("");
            if (!Confirmations.confirm(session, "Replace existing file " + store.name() + " > " + name)) {
                return 0;
            }
        }
        long chunkSize = args.number("chunk-size") > 0 ? args.number("chunk-size") : DEFAULT_CHUNK_BYTES;
        Headers headers = PublishAction.parseHeaders(session, args.strings("header"), 1);
        ObjectInfo template =
                new ObjectInfo(store.name(), name, args.string("description"), headers, chunkSize, "", 0, 0, "", false);
        ObjectInfo stored = store.put(
                template, file.isEmpty() ? KvKeyActions.readStdin(session).toBytes() : readFile(session, file));
        session.printLine("");
        return printObjectInfo(session, new ObjectBucket.Entry(stored, session.now()));
    }

    private static byte[] readFile(CliSession session, String file) throws CommandException {
        try {
            return session.files().readBytes(file);
        } catch (IOException e) {
            throw CommandException.of("open " + file + ": " + e.getMessage());
        }
    }

    static int get(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        ObjectBucket store = openStore(session);
        ObjectInfo object = store.get(args.argument("file")).object();
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        OrderedPushConsumer chunkReader = store.startReadingChunks(object, content::writeBytes);
        String target = args.string("output").isEmpty() ? baseName(object.name()) : args.string("output");
        String path = session.files().absolutePath(target);
        if (session.files().exists(path)
                && !args.isTrue("force")
                && !Confirmations.confirm(session, "Replace existing target file " + path)) {
            return 0;
        }
        Instant start = session.now();
        chunkReader.drainAndDeleteAsync();
        try {
            session.files().writeBytes(path, content.toByteArray());
        } catch (IOException e) {
            throw CommandException.of("open " + path + ": " + e.getMessage());
        }
        long elapsedNanos = Duration.between(start, session.now()).toNanos();
        session.printLine("Wrote: " + Humanize.bytes(content.size()) + " to " + path + " in "
                + Humanize.duration(session.style(), elapsedNanos));
        return 0;
    }

    private static String baseName(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }

    static int del(CliSession session) throws CommandException {
        ObjectBucket store = openStore(session);
        String name = session.args().argument("file");
        if (!session.args().isTrue("force")) {
            long size = store.getIncludingDeleted(name).size();
            String question = "Delete " + Humanize.bytes(size) + " byte file " + store.name() + " > " + name + "?";
            if (!KvBucketActions.confirmUnlessForced(session, question, "Skipping delete")) {
                return 0;
            }
        }
        store.delete(name);
        session.printLine("Removed " + store.name() + " > " + name);
        return ObjectBucketActions.printBucketInfo(session, store.streamInfo());
    }

    static int info(CliSession session, ObjectBucket store) throws CommandException {
        return printObjectInfo(session, store.get(session.args().argument("file")));
    }

    private static int printObjectInfo(CliSession session, ObjectBucket.Entry entry) {
        session.print(ObjectReport.renderObject(entry.object(), entry.modified(), session.reportContext()));
        return 0;
    }

    static int ls(CliSession session) throws CommandException {
        List<ObjectReport.Row> rows = openStore(session).listAll().stream()
                .filter(entry -> !entry.object().deleted())
                .map(entry -> new ObjectReport.Row(entry.object(), entry.modified()))
                .toList();
        session.print(
                rows.isEmpty() ? "No entries found\n" : ObjectReport.renderContents(rows, session.reportContext()));
        return 0;
    }

    static int watch(CliSession session) throws CommandException {
        openStore(session)
                .watch(DeliverPolicy.ALL, entry -> session.printLine(formatEntry(session, entry)))
                .runUntilInterrupted();
        return 0;
    }

    private static String formatEntry(CliSession session, ObjectBucket.Entry entry) {
        ObjectInfo object = entry.object();
        String time = "[" + Humanize.localTime(entry.modified(), session.zone()) + "] ";
        String path = object.bucket() + " > " + object.name();
        return object.deleted()
                ? time + "DEL " + path
                : time + "PUT " + path + ": " + Humanize.bytes(object.size()) + " bytes in " + object.chunks()
                        + " chunks";
    }
}
