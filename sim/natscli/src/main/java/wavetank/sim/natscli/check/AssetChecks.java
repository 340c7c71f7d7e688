package wavetank.sim.natscli.check;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.regex.Pattern;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;

/**
 * The {@code server check} commands for a stream, a consumer and a stored message. The metadata of a stream or consumer
 * may override the threshold flags.
 */
final class AssetChecks {
    private static final String LOAD_ERROR_CONTEXT = "could not load info";
    private static final String NO_MESSAGE_ERROR_SUFFIX = "(10037)";

    private AssetChecks() {}

    // ---- stream

    static int checkStream(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String name = args.string("stream");
        return CheckRunner.run(session, "stream", name, result -> {
            StreamInfo info = load(session, api -> api.streamInfo(name));
            SortedMap<String, String> metadata = info.config().metadata();
            if (checkCluster(result, args, info)) {
                checkPeers(result, args, info);
            }
            checkMessageCount(
                    result,
                    CheckRunner.threshold(args, metadata, "msgs-warn"),
                    CheckRunner.threshold(args, metadata, "msgs-critical"),
                    info);
            checkSubjectCount(
                    result,
                    CheckRunner.threshold(args, metadata, "subjects-warn"),
                    CheckRunner.threshold(args, metadata, "subjects-critical"),
                    info.state().numSubjects());
            checkSources(result, args, info);
            if (info.sources().isEmpty()) {
                checkMirror(result, args, info);
            }
        });
    }

    private interface Loader<T> {
        T load(JsmClient api) throws CommandException;
    }

    private static <T> T load(CliSession session, Loader<T> loader) throws CommandException {
        JsmClient api = session.jetStream(LOAD_ERROR_CONTEXT);
        try {
            return loader.load(api);
        } catch (CommandException e) {
            throw e.withContext(LOAD_ERROR_CONTEXT);
        }
    }

    /** Checks the leader and the replica count. Returns whether the individual peers should be checked next. */
    private static boolean checkCluster(CheckResult result, ParsedArgs args, StreamInfo info) {
        ClusterInfo cluster = info.cluster();
        long expectedPeers = CheckRunner.threshold(args, info.config().metadata(), "peer-expect");
        if (cluster == null || info.config().numReplicas() <= 1) {
            if (expectedPeers > 0) {
                result.critical("Stream is not clustered");
            }
            return false;
        }
        if (cluster.leader().isEmpty()) {
            result.critical("No leader");
            return false;
        }
        int peers = cluster.replicas().size() + 1;
        if (peers != expectedPeers) {
            result.critical("Expected " + expectedPeers + " replicas got " + peers);
            return false;
        }
        result.ok(peers + " peers");
        return true;
    }

    private static void checkPeers(CheckResult result, ParsedArgs args, StreamInfo info) {
        SortedMap<String, String> metadata = info.config().metadata();
        ClusterInfo cluster = info.cluster();
        List<PeerInfo> replicas = cluster == null ? List.of() : cluster.replicas();
        long lagThreshold = CheckRunner.threshold(args, metadata, "peer-lag-critical");
        double maxInactiveSeconds = CheckRunner.thresholdSeconds(args, metadata, "peer-seen-critical");
        long offline = replicas.stream().filter(PeerInfo::offline).count();
        if (offline > 0) {
            result.critical(offline + " replicas offline");
        }
        if (lagThreshold > 0) {
            long lagging =
                    replicas.stream().filter(peer -> peer.lag() > lagThreshold).count();
            reportUnhealthyCount(result, lagging, " replicas lagged", "replicas are current");
        }
        if (maxInactiveSeconds > 0) {
            long inactive = replicas.stream()
                    .filter(peer -> CheckRunner.toSeconds(peer.activeNanos()) > maxInactiveSeconds)
                    .count();
            reportUnhealthyCount(result, inactive, " replicas inactive", "replicas are active");
        }
    }

    private static void reportUnhealthyCount(
            CheckResult result, long unhealthy, String criticalSuffix, String okMessage) {
        if (unhealthy > 0) {
            result.critical(unhealthy + criticalSuffix);
        } else {
            result.ok(okMessage);
        }
    }

    /** Checks the message count. The thresholds are lower bounds: a count at or below a threshold is reported. */
    private static void checkMessageCount(CheckResult result, long warning, long critical, StreamInfo info) {
        long messages = info.state().messages();
        if (warning <= 0 && critical <= 0) {
            return;
        }
        result.addMetric("messages", messages, warning, critical, "", "Messages stored in the stream");
        String text = messages + " messages";
        if (critical > 0 && messages <= critical) {
            result.critical(text);
        } else if (warning > 0 && messages <= warning) {
            result.warn(text);
        } else {
            result.ok(text);
        }
    }

    /**
     * Checks the subject count. The thresholds are upper bounds if {@code warning < critical}, otherwise lower bounds.
     */
    private static void checkSubjectCount(CheckResult result, long warning, long critical, int subjects) {
        if (warning <= 0 && critical <= 0) {
            return;
        }
        result.addMetric("subjects", subjects, warning, critical, "", "Number of subjects stored in the stream");
        boolean upperBound = warning < critical;
        if (upperBound ? subjects >= critical : subjects <= critical) {
            result.critical(subjects + " subjects");
        } else if (upperBound ? subjects >= warning : subjects <= warning) {
            result.warn(subjects + " subjects");
        } else {
            result.ok(subjects + " subjects");
        }
    }

    private static void checkSources(CheckResult result, ParsedArgs args, StreamInfo info) {
        SortedMap<String, String> metadata = info.config().metadata();
        List<StreamSourceInfo> sources = info.sources();
        long min = CheckRunner.threshold(args, metadata, "min-sources");
        long max = CheckRunner.threshold(args, metadata, "max-sources");
        String countText = sources.size() + " sources";
        result.addMetric("sources", sources.size(), min, max, "", "Number of sources being consumed by this stream");
        if ((min > 0 && sources.size() < min) || (max > 0 && sources.size() > max)) {
            result.critical(countText);
        } else {
            result.ok(countText);
        }
        long lagThreshold = CheckRunner.threshold(args, metadata, "lag-critical");
        double maxInactiveSeconds = CheckRunner.thresholdSeconds(args, metadata, "seen-critical");
        if (lagThreshold > 0 || maxInactiveSeconds > 0) {
            long lagging = sources.stream()
                    .filter(source -> lagThreshold > 0 && source.lag() >= lagThreshold)
                    .count();
            long inactive = sources.stream()
                    .filter(source ->
                            maxInactiveSeconds > 0 && CheckRunner.toSeconds(source.activeNanos()) >= maxInactiveSeconds)
                    .count();
            result.addMetric(
                    "sources_lagged",
                    lagging,
                    "",
                    "Number of sources that are behind more than the configured threshold");
            result.addMetric("sources_inactive", inactive, "", "Number of sources that are inactive");
            reportUnhealthyCount(result, lagging, " sources are lagged", countText + " current");
            reportUnhealthyCount(result, inactive, " sources are inactive", countText + " active");
        }
    }

    private static void checkMirror(CheckResult result, ParsedArgs args, StreamInfo info) {
        long lagThreshold = CheckRunner.threshold(args, info.config().metadata(), "lag-critical");
        double maxInactiveSeconds =
                CheckRunner.thresholdSeconds(args, info.config().metadata(), "seen-critical");
        if (lagThreshold <= 0 && maxInactiveSeconds <= 0) {
            return;
        }
        StreamSourceInfo mirror = info.mirror();
        if (info.config().mirror() == null || mirror == null) {
            result.critical(info.config().mirror() == null ? "not mirrored" : "invalid state");
            return;
        }
        double inactiveSeconds = CheckRunner.toSeconds(mirror.activeNanos());
        result.addMetric(
                "lag", mirror.lag(), 0, lagThreshold, "", "Number of operations this peer is behind its origin");
        result.addMetric(
                "active",
                inactiveSeconds,
                0,
                maxInactiveSeconds,
                "s",
                "Indicates if this peer is active and catching up if lagged");
        boolean lagging = lagThreshold > 0 && mirror.lag() >= lagThreshold;
        boolean inactive = maxInactiveSeconds > 0 && inactiveSeconds >= maxInactiveSeconds;
        if (lagging) {
            result.critical("Mirror Lag " + mirror.lag());
        }
        if (inactive) {
            result.critical("Mirror Seen " + DurationStrings.format(mirror.activeNanos()));
        }
        if (!lagging && !inactive) {
            result.ok("Mirror " + mirror.name());
        }
    }

    // ---- all streams of an account

    /** Counts the streams by replica health and reports any unhealthy ones as critical. */
    static void checkReplicas(CheckResult result, ParsedArgs args, List<StreamInfo> streams) {
        long lagThreshold = args.number("replica-lag-critical");
        double maxInactiveSeconds = CheckRunner.flagSeconds(args, "replica-seen-critical");
        List<ReplicaHealth> states = streams.stream()
                .flatMap(stream -> classifyStream(stream, lagThreshold, maxInactiveSeconds).stream())
                .toList();
        result.addMetric(
                "replicas_ok",
                Collections.frequency(states, ReplicaHealth.HEALTHY),
                "",
                "Streams with healthy cluster state");
        result.addMetric(
                "replicas_no_leader",
                Collections.frequency(states, ReplicaHealth.LEADERLESS),
                "",
                "Streams with no leader elected");
        result.addMetric(
                "replicas_missing_replicas",
                Collections.frequency(states, ReplicaHealth.INCOMPLETE),
                "",
                "Streams where there are fewer known replicas than configured");
        result.addMetric(
                "replicas_lagged",
                Collections.frequency(states, ReplicaHealth.LAGGED),
                0,
                lagThreshold,
                "",
                "Streams with > " + lagThreshold + " lagged replicas");
        result.addMetric(
                "replicas_not_seen",
                Collections.frequency(states, ReplicaHealth.INACTIVE),
                0,
                maxInactiveSeconds,
                "s",
                "Streams with replicas seen > " + CheckRunner.formatSeconds(maxInactiveSeconds) + " ago");
        result.addMetric(
                "replicas_fail",
                Collections.frequency(states, ReplicaHealth.FAILED),
                "",
                "Streams unhealthy cluster state");
        int unhealthy = states.size() - Collections.frequency(states, ReplicaHealth.HEALTHY);
        if (unhealthy > 0) {
            result.critical(unhealthy + " unhealthy streams");
        }
    }

    private enum ReplicaHealth {
        HEALTHY,
        LEADERLESS,
        INCOMPLETE,
        LAGGED,
        INACTIVE,
        FAILED
    }

    /**
     * Returns one state for each unhealthy replica. Returns a single state if the stream is healthy or if the problem
     * affects the stream as a whole.
     */
    private static List<ReplicaHealth> classifyStream(StreamInfo stream, long lagThreshold, double maxInactiveSeconds) {
        ClusterInfo cluster = stream.cluster();
        if (stream.config().numReplicas() == 1) {
            return List.of(ReplicaHealth.HEALTHY);
        }
        if (cluster == null) {
            return List.of(ReplicaHealth.FAILED);
        }
        if (cluster.leader().isEmpty()) {
            return List.of(ReplicaHealth.LEADERLESS);
        }
        if (cluster.replicas().size() != stream.config().numReplicas() - 1) {
            return List.of(ReplicaHealth.INCOMPLETE);
        }
        List<ReplicaHealth> unhealthy = cluster.replicas().stream()
                .map(peer -> classifyPeer(peer, lagThreshold, maxInactiveSeconds))
                .filter(state -> state != ReplicaHealth.HEALTHY)
                .toList();
        return unhealthy.isEmpty() ? List.of(ReplicaHealth.HEALTHY) : unhealthy;
    }

    private static ReplicaHealth classifyPeer(PeerInfo peer, long lagThreshold, double maxInactiveSeconds) {
        if (peer.offline()) {
            return ReplicaHealth.FAILED;
        }
        if (maxInactiveSeconds > 0 && CheckRunner.toSeconds(peer.activeNanos()) > maxInactiveSeconds) {
            return ReplicaHealth.INACTIVE;
        }
        return lagThreshold > 0 && peer.lag() > lagThreshold ? ReplicaHealth.LAGGED : ReplicaHealth.HEALTHY;
    }

    // ---- consumer

    static int checkConsumer(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String stream = args.string("stream");
        String name = args.string("consumer");
        return CheckRunner.run(session, "consumer", stream + "_" + name, result -> {
            ConsumerInfo info = load(session, api -> api.consumerInfo(stream, name));
            Instant now = session.now();
            SortedMap<String, String> metadata = info.config().metadata();
            long ackPendingThreshold = CheckRunner.threshold(args, metadata, "outstanding-ack-critical");
            long waitingThreshold = CheckRunner.threshold(args, metadata, "waiting-critical");
            long unprocessedThreshold = CheckRunner.threshold(args, metadata, "unprocessed-critical");
            long redeliveredThreshold = CheckRunner.threshold(args, metadata, "redelivery-critical");
            double maxDeliveryAgeSeconds = CheckRunner.thresholdSeconds(args, metadata, "last-delivery-critical");
            double maxAckAgeSeconds = CheckRunner.thresholdSeconds(args, metadata, "last-ack-critical");
            result.addMetric(
                    "ack_pending",
                    info.numAckPending(),
                    0,
                    ackPendingThreshold,
                    "",
                    "The number of messages waiting to be Acknowledged");
            result.addMetric(
                    "pull_waiting", info.numWaiting(), 0, waitingThreshold, "", "The number of waiting Pull requests");
            result.addMetric(
                    "pending",
                    info.numPending(),
                    0,
                    unprocessedThreshold,
                    "",
                    "The number of messages that have not yet been consumed");
            result.addMetric(
                    "redelivered",
                    info.numRedelivered(),
                    0,
                    redeliveredThreshold,
                    "",
                    "The number of messages currently being redelivered");
            addAgeMetric(
                    result, "last_delivery", info.delivered().lastActive(), now, maxDeliveryAgeSeconds, "delivered");
            addAgeMetric(result, "last_ack", info.ackFloor().lastActive(), now, maxAckAgeSeconds, "acknowledged");
            checkUpperBound(result, ackPendingThreshold, "Ack Pending: ", info.numAckPending());
            checkUpperBound(result, waitingThreshold, "Waiting Pulls: ", info.numWaiting());
            checkUpperBound(result, unprocessedThreshold, "Unprocessed Messages: ", info.numPending());
            checkUpperBound(result, redeliveredThreshold, "Redelivered: ", info.numRedelivered());
            checkRecency(
                    result,
                    maxDeliveryAgeSeconds,
                    "Last delivery ",
                    "No deliveries",
                    info.delivered().lastActive(),
                    now);
            checkRecency(
                    result,
                    maxAckAgeSeconds,
                    "Last ack ",
                    "No acks",
                    info.ackFloor().lastActive(),
                    now);
            if (args.isTrue("pinned")) {
                result.critical("Not pinned client priority mode");
            }
        });
    }

    private static void addAgeMetric(
            CheckResult result, String metric, Instant lastActive, Instant now, double critical, String verb) {
        if (!ApiTime.isZero(lastActive)) {
            double seconds =
                    CheckRunner.toSeconds(Duration.between(lastActive, now).toNanos());
            result.addMetric(metric, seconds, 0, critical, "s", "Seconds since the last message was " + verb);
        }
    }

    private static void checkUpperBound(CheckResult result, long critical, String label, long value) {
        if (critical > 0 && value >= critical) {
            result.critical(label + value);
        } else if (critical > 0) {
            result.ok(label + value);
        }
    }

    private static void checkRecency(
            CheckResult result, double critical, String label, String neverMessage, Instant lastActive, Instant now) {
        if (critical <= 0) {
            return;
        }
        if (ApiTime.isZero(lastActive)) {
            result.critical(neverMessage);
            return;
        }
        long age = Duration.between(lastActive, now).toNanos();
        if (CheckRunner.toSeconds(age) >= critical) {
            result.critical(label + DurationStrings.format(age) + " ago");
        } else {
            result.ok(label + lastActive);
        }
    }

    // ---- message

    static int checkMessage(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String stream = args.string("stream");
        String subject = args.string("subject");
        return CheckRunner.run(session, "message", "Stream Message", result -> {
            ApiResponse.StoredMessage message;
            JsmClient api = session.jetStream(LOAD_ERROR_CONTEXT);
            try {
                message = api.getMessage(stream, 0, subject);
            } catch (CommandException e) {
                throw e.message().endsWith(NO_MESSAGE_ERROR_SUFFIX)
                        ? CommandException.of("no message found")
                        : e.withContext("msg load failed");
            }
            String body = message.data().text();
            Instant time = args.isTrue("body-timestamp") ? parseTimestamp(body) : message.time();
            double age = Math.round(Duration.between(time, session.now()).toNanos() / 1e6) / 1e3;
            double warning = CheckRunner.flagSeconds(args, "age-warn");
            double critical = CheckRunner.flagSeconds(args, "age-critical");
            result.addMetric("age", age, warning, critical, "s", "The age of the message");
            result.addMetric("size", message.data().size(), "B", "The size of the message");
            if (critical > 0 && age > critical) {
                result.critical(CheckRunner.formatSeconds(age) + " old");
            } else if (warning > 0 && age > warning) {
                result.warn(CheckRunner.formatSeconds(age) + " old");
            }
            if (!Pattern.compile(args.string("content")).matcher(body).find()) {
                result.critical("does not match regex: " + args.string("content"));
            }
            if (result.isOk()) {
                result.ok("Valid message on " + stream + " > " + subject);
            }
        });
    }

    private static Instant parseTimestamp(String body) throws CommandException {
        try {
            return Instant.ofEpochSecond(Long.parseLong(body.strip()));
        } catch (NumberFormatException e) {
            throw CommandException.of("invalid timestamp body: strconv.ParseInt: parsing " + GoText.quote(body.strip())
                    + ": invalid syntax");
        }
    }
}
