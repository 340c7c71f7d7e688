package wavetank.core.server.monitor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.monitor.HealthStatus;
import wavetank.core.api.monitor.HealthStatus.Problem;
import wavetank.core.api.monitor.HealthStatus.Type;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;

/**
 * Handler for HEALTHZ (NATS {@code healthz}). It stops at the first problem unless details are requested, in which case
 * it checks all streams and consumers.
 */
final class HealthzHandler {
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int NOT_READY = 500;
    private static final int UNAVAILABLE = 503;

    /** Time that a consumer may take to start after it is assigned. */
    private static final Duration CONSUMER_START_GRACE_PERIOD = Duration.ofSeconds(5);

    private final ServerStatus status;

    HealthzHandler(ServerStatus status) {
        this.status = status;
    }

    HealthStatus check(MonitorOptions.Healthz options) {
        Problem argumentProblem = validateArguments(options);
        if (argumentProblem != null) {
            return failed(options, "error", BAD_REQUEST, argumentProblem);
        }
        if (status.isStopping()) {
            return failed(
                    options,
                    "error",
                    NOT_READY,
                    serverProblem(Type.CONNECTION, "failed to be ready for connections after 1ms: server"));
        }
        if (options.jsServerOnly()) {
            return healthy();
        }
        RaftView meta = status.metaNode();
        if (meta == null) {
            return failed(
                    options,
                    "unavailable",
                    UNAVAILABLE,
                    serverProblem(Type.JETSTREAM, "JetStream not enabled (10076)"));
        }
        if (options.jsEnabledOnly() || options.jsEnabled()) {
            return healthy();
        }
        String metaProblem = metaProblem(meta);
        if (metaProblem != null) {
            return failed(options, "unavailable", UNAVAILABLE, serverProblem(Type.JETSTREAM, metaProblem));
        }
        return options.jsMetaOnly() ? healthy() : checkAssets(options);
    }

    private static HealthStatus healthy() {
        return new HealthStatus("ok", OK, "", List.of());
    }

    /**
     * Builds a failure status. If details are requested, the status text is always {@code error} and the problem is
     * reported in the error list.
     */
    private static HealthStatus failed(MonitorOptions.Healthz options, String statusText, int code, Problem problem) {
        return options.details()
                ? new HealthStatus("error", code, "", List.of(problem))
                : new HealthStatus(statusText, code, problem.error(), List.of());
    }

    private static @Nullable Problem validateArguments(MonitorOptions.Healthz options) {
        if (options.account().isEmpty() && !options.stream().isEmpty()) {
            return serverProblem(Type.BAD_REQUEST, "\"account\" must not be empty when checking stream health");
        }
        if (options.stream().isEmpty() && !options.consumer().isEmpty()) {
            return serverProblem(Type.BAD_REQUEST, "\"stream\" must not be empty when checking consumer health");
        }
        return null;
    }

    private static Problem serverProblem(Type type, String error) {
        return new Problem(type, "", "", "", error);
    }

    private @Nullable String metaProblem(RaftView meta) {
        if (meta.role() == Role.CLOSED) {
            return "JetStream meta layer is not running";
        }
        if (status.isMetaRecovering()) {
            return "JetStream is still recovering meta layer";
        }
        if (meta.leader() == RaftView.NO_PEER) {
            return "JetStream has not established contact with a meta leader";
        }
        return meta.isHealthy(status.now()) ? null : "JetStream is not current with the meta leader";
    }

    // ---- assets

    private HealthStatus checkAssets(MonitorOptions.Healthz options) {
        Problem missingAssetProblem = findMissingAsset(options);
        if (missingAssetProblem != null) {
            return failed(options, "unavailable", NOT_FOUND, missingAssetProblem);
        }
        List<Problem> problems = new ArrayList<>();
        for (StreamAssignment stream : selectedStreams(options)) {
            check(stream, options, problems);
            if (!options.details() && !problems.isEmpty()) {
                return failed(options, "unavailable", UNAVAILABLE, problems.get(0));
            }
        }
        return problems.isEmpty() ? healthy() : new HealthStatus("error", UNAVAILABLE, "", problems);
    }

    /** Returns a problem if the options name an account, stream or consumer that is not assigned to this server. */
    private @Nullable Problem findMissingAsset(MonitorOptions.Healthz options) {
        String account = options.account();
        String stream = options.stream();
        String consumer = options.consumer();
        MetaState state = status.assignments();
        if (account.isEmpty()) {
            return null;
        }
        if (!state.accounts().contains(account)) {
            return new Problem(Type.ACCOUNT, account, "", "", "JetStream account \"" + account + "\" not found");
        }
        if (stream.isEmpty()) {
            return null;
        }
        String quotedStream = "\"" + stream + "\" ";
        StreamAssignment streamAssignment = state.stream(account, stream);
        if (streamAssignment == null || !streamAssignment.group().isMember(self())) {
            String error = "JetStream stream " + quotedStream + "not found on account \"" + account + "\"";
            return new Problem(Type.STREAM, account, stream, "", error);
        }
        ConsumerAssignment consumerAssignment = consumer.isEmpty() ? null : state.consumer(account, stream, consumer);
        if (!consumer.isEmpty()
                && (consumerAssignment == null || !consumerAssignment.group().isMember(self()))) {
            String error = "JetStream consumer \"" + consumer + "\" not found for stream " + quotedStream
                    + "on account \"" + account + "\"";
            return new Problem(Type.CONSUMER, account, stream, consumer, error);
        }
        return null;
    }

    private int self() {
        return status.spec().index();
    }

    /** Returns the streams that are assigned to this server and match the options. */
    private List<StreamAssignment> selectedStreams(MonitorOptions.Healthz options) {
        MetaState state = status.assignments();
        List<StreamAssignment> assignments =
                options.account().isEmpty() ? state.streams() : state.streams(options.account());
        List<StreamAssignment> selected = new ArrayList<>();
        for (StreamAssignment stream : assignments) {
            boolean matches = options.stream().isEmpty() || options.stream().equals(stream.name());
            if (matches && stream.group().isMember(self())) {
                selected.add(stream);
            }
        }
        return selected;
    }

    private void check(StreamAssignment stream, MonitorOptions.Healthz options, List<Problem> problems) {
        String account = stream.account();
        HostedStream hosted = status.stream(account, stream.name());
        String reason = hosted == null ? "stream not found" : unhealthyReason(hosted);
        if (hosted == null || reason != null) {
            String error = "JetStream stream '" + account + " > " + stream.name() + "' is not current: " + reason;
            problems.add(new Problem(Type.STREAM, account, stream.name(), "", error));
            return;
        }
        for (ConsumerAssignment consumer : status.assignments().consumers(account, stream.name())) {
            boolean matches = options.consumer().isEmpty() || options.consumer().equals(consumer.name());
            String consumerReason = matches ? unhealthyReason(stream, hosted, consumer, options) : null;
            if (consumerReason != null) {
                String error = "JetStream consumer '" + account + " > " + stream.name() + " > " + consumer.name()
                        + "' is not current: " + consumerReason;
                problems.add(new Problem(Type.CONSUMER, account, stream.name(), consumer.name(), error));
            }
        }
    }

    /**
     * Returns the reason a stream is unhealthy, or null. An unreplicated stream only has to exist (NATS
     * {@code isStreamHealthy}).
     */
    private @Nullable String unhealthyReason(HostedStream hosted) {
        if (hosted.node().config().numReplicas() <= 1) {
            return null;
        }
        RaftMember member = hosted.node().memberOrNull();
        if (member == null) {
            return "group node missing";
        }
        if (hosted.node().isCatchingUp()) {
            return "stream catching up";
        }
        return member.view().isHealthy(status.now()) ? null : "group node unhealthy";
    }

    /** Formats a creation error. NATS reports a store failure without an error code. */
    private static String formatCreationError(ApiError creationError) {
        return creationError.equals(ConsumerAssignment.STORE_CREATION_FAILED)
                ? creationError.description()
                : creationError.toString();
    }

    /**
     * Returns the reason a consumer is unhealthy, or null (NATS {@code isConsumerHealthy}). A consumer assigned to
     * other servers is checked only if the options name its stream.
     */
    private @Nullable String unhealthyReason(
            StreamAssignment stream, HostedStream hosted, ConsumerAssignment consumer, MonitorOptions.Healthz options) {
        if (options.stream().isEmpty() && !consumer.group().isMember(self())) {
            return null;
        }
        HostedConsumer hostedConsumer = hosted.consumers().get(consumer.name());
        if (hostedConsumer == null) {
            ApiError creationError = consumer.creationError();
            if (creationError != null) {
                return "consumer assignment error: " + formatCreationError(creationError);
            }
            Duration age = Duration.between(consumer.created(), status.wallTime());
            return age.compareTo(CONSUMER_START_GRACE_PERIOD) < 0 ? null : "consumer not found";
        }
        int configuredReplicas = hostedConsumer.node().config().numReplicas();
        if ((configuredReplicas == 0 ? stream.config().numReplicas() : configuredReplicas) <= 1) {
            return null;
        }
        RaftMember member = hostedConsumer.node().memberOrNull();
        if (member == null) {
            return "group node missing";
        }
        return member.view().isHealthy(status.now()) ? null : "group node unhealthy";
    }
}
