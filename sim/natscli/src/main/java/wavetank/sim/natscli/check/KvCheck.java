package wavetank.sim.natscli.check;

import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.kv.KvBucket;

/**
 * Implementation of {@code server check kv}: checks that a bucket exists, its number of values and, optionally, one
 * key.
 */
final class KvCheck {
    private KvCheck() {}

    static int run(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String name = args.string("bucket");
        return CheckRunner.run(session, "kv", name, result -> {
            KvBucket bucket = openBucket(session, name);
            result.ok("bucket " + name);
            StreamInfo stream = bucket.natsGo().streamInfo(KvBucket.streamName(name));
            long valueCount = stream.state().messages();
            long warn = args.number("values-warn");
            long critical = args.number("values-critical");
            checkValueCount(result, valueCount, warn, critical);
            result.addMetric(
                    "values",
                    valueCount,
                    Math.max(0, warn),
                    Math.max(0, critical),
                    "",
                    "How many values are stored in the bucket");
            result.addMetric("bytes", stream.state().bytes(), "B", "Bytes stored in the bucket");
            result.addMetric("replicas", stream.config().numReplicas(), "", "");
            if (!args.string("key").isEmpty()) {
                checkKey(result, bucket, args.string("key"));
            }
        });
    }

    private static KvBucket openBucket(CliSession session, String name) throws CommandException {
        try {
            session.connection();
        } catch (CommandException e) {
            throw e.withContext("connection failed");
        }
        try {
            return KvBucket.open(session, name);
        } catch (CommandException e) {
            throw CommandException.of(
                    e.message().equals(KvBucket.BUCKET_NOT_FOUND)
                            ? "bucket " + name + " not found"
                            : "could not load bucket: " + e.message());
        }
    }

    /**
     * Checks the value count. The thresholds are lower bounds if {@code critical < warn}; a negative one is disabled.
     */
    private static void checkValueCount(CheckResult result, long valueCount, long warn, long critical) {
        String text = valueCount + " values";
        boolean lowerBound = critical < warn;
        if (warn < 0 && critical < 0) {
            return;
        }
        if (critical >= 0 && (lowerBound ? valueCount <= critical : valueCount >= critical)) {
            result.critical(text);
        } else if (warn >= 0 && (lowerBound ? valueCount <= warn : valueCount >= warn)) {
            result.warn(text);
        } else {
            result.ok(text);
        }
    }

    private static void checkKey(CheckResult result, KvBucket bucket, String key) {
        try {
            bucket.get(key, 0);
            result.ok("key " + key + " found");
        } catch (CommandException e) {
            boolean isMissing = e.message().equals(KvBucket.KEY_NOT_FOUND);
            result.critical("key " + key + (isMissing ? " not found" : " not loaded: " + e.message()));
        }
    }
}
