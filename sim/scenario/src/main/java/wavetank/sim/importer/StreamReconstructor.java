package wavetank.sim.importer;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.monitor.AccountDetail;
import wavetank.core.api.monitor.StreamDetail;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.importer.CapturedCluster.PublishRate;
import wavetank.sim.importer.CapturedResponses.SeparatelyCapturedStream;
import wavetank.sim.importer.CapturedResponses.ServerReport;
import wavetank.sim.model.topology.AccountSpec;

/**
 * Reconstructs each stream from the reports of all its replicas. The stream's configuration and state come from the
 * leader's report if there is one. Consumers are collected from all reports, because an R1 consumer appears only in the
 * report of its own server.
 */
final class StreamReconstructor {
    private record Key(String account, String name) implements Comparable<Key> {
        @Override
        public int compareTo(Key other) {
            int byAccount = account.compareTo(other.account);
            return byAccount != 0 ? byAccount : name.compareTo(other.name);
        }
    }

    /** One replica's report. {@code server} is empty if the file does not identify it. */
    private record ReplicaReport(String server, Instant time, StreamDetail detail) {
        boolean isLeader() {
            ClusterInfo group = detail.cluster();
            return group != null
                    && (group.leader().equals(server) || !group.leaderSince().equals(ApiTime.ZERO));
        }
    }

    private static final Comparator<ReplicaReport> BY_PREFERENCE = Comparator.comparing(ReplicaReport::isLeader)
            .thenComparing(ReplicaReport::time)
            .thenComparing(ReplicaReport::server);

    /** Minimum time between two responses of a server for deriving a publish rate. */
    private static final Duration MIN_RATE_INTERVAL = Duration.ofSeconds(1);

    /**
     * Minimum stream lifetime for estimating the publish rate as the mean over that lifetime. A younger stream usually
     * holds test messages, not steady traffic.
     */
    private static final Duration MIN_LIFETIME = Duration.ofMinutes(10);

    /**
     * A stream is considered inactive once the time since its last message reaches its lifetime divided by this number.
     * The lifetime runs from its creation to its last message.
     */
    private static final int LIFETIME_TO_MAX_IDLE_RATIO = 10;

    private final SortedMap<Key, List<ReplicaReport>> latestReplicas = new TreeMap<>();
    private final SortedMap<Key, List<ReplicaReport>> allReplicas = new TreeMap<>();

    StreamReconstructor(
            List<ServerReport> reports,
            SortedMap<String, ServerReport> latestReports,
            List<SeparatelyCapturedStream> separatelyCaptured) {
        reports.forEach(report -> collect(report, allReplicas));
        latestReports.values().forEach(report -> collect(report, latestReplicas));
        SortedSet<Key> reported = new TreeSet<>(latestReplicas.keySet());
        for (SeparatelyCapturedStream stream : separatelyCaptured) {
            Key key = new Key(accountOf(stream), stream.detail().name());
            if (!reported.contains(key)) {
                latestReplicas
                        .computeIfAbsent(key, unused -> new ArrayList<>())
                        .add(new ReplicaReport(stream.origin().server(), Instant.EPOCH, stream.detail()));
            }
        }
    }

    /** Returns the stream's account. If the file names none, uses the account that has a stream of the same name. */
    private String accountOf(SeparatelyCapturedStream stream) {
        String account = stream.origin().account();
        return !account.isEmpty()
                ? account
                : latestReplicas.keySet().stream()
                        .filter(key -> key.name().equals(stream.detail().name()))
                        .map(Key::account)
                        .findFirst()
                        .orElse(AccountSpec.APP);
    }

    private static void collect(ServerReport report, SortedMap<Key, List<ReplicaReport>> replicas) {
        for (AccountDetail account : report.info().accountDetails()) {
            List<StreamDetail> streams = account.streams();
            for (StreamDetail stream : streams == null ? List.<StreamDetail>of() : streams) {
                replicas.computeIfAbsent(new Key(account.name(), stream.name()), key -> new ArrayList<>())
                        .add(new ReplicaReport(
                                report.server().name(), report.info().now(), stream));
            }
        }
    }

    /** Returns the streams, oldest first. */
    List<CapturedCluster.Stream> streams() {
        List<CapturedCluster.Stream> streams = new ArrayList<>();
        latestReplicas.entrySet().stream()
                .sorted(Comparator.comparing(stream -> created(stream.getValue())))
                .forEach(stream -> streams.add(stream(stream.getKey(), stream.getValue())));
        return streams;
    }

    private static Instant created(List<ReplicaReport> replicas) {
        return replicas.stream()
                .map(replica -> replica.detail().created())
                .min(Comparator.naturalOrder())
                .orElse(ApiTime.ZERO);
    }

    private CapturedCluster.Stream stream(Key key, List<ReplicaReport> replicas) {
        ReplicaReport preferredReport = Collections.max(replicas, BY_PREFERENCE);
        StreamConfig config = preferredReport.detail().config();
        if (config == null) {
            throw new CaptureException("stream " + key.name() + " was captured without its configuration: capture with"
                    + " 'nats server request jetstream --all'");
        }
        ClusterInfo group = preferredReport.detail().cluster();
        return new CapturedCluster.Stream(
                key.account(),
                config,
                preferredReport.detail().state().messages(),
                preferredReport.detail().state().bytes(),
                servers(preferredReport),
                group == null || group.leader().isEmpty() ? Optional.empty() : Optional.of(group.leader()),
                consumers(replicas),
                publishRate(key, preferredReport));
    }

    private static List<String> servers(ReplicaReport preferredReport) {
        SortedSet<String> servers = new TreeSet<>(NaturalOrder.COMPARATOR);
        servers.add(preferredReport.server());
        ClusterInfo group = preferredReport.detail().cluster();
        if (group != null) {
            servers.add(group.leader());
            group.replicas().forEach(peer -> servers.add(peer.name()));
        }
        servers.remove("");
        return List.copyOf(servers);
    }

    // ---- consumers

    private static List<CapturedCluster.Consumer> consumers(List<ReplicaReport> replicas) {
        SortedMap<String, CapturedCluster.Consumer> consumersByName = new TreeMap<>(NaturalOrder.COMPARATOR);
        for (ReplicaReport replica : replicas) {
            List<ConsumerInfo> consumers = replica.detail().consumers();
            for (ConsumerInfo consumer : consumers == null ? List.<ConsumerInfo>of() : consumers) {
                boolean fromLeader = isConsumerLeader(replica.server(), consumer);
                if (!isInternal(consumer.config()) && (fromLeader || !consumersByName.containsKey(consumer.name()))) {
                    consumersByName.put(consumer.name(), consumer(consumer, fromLeader));
                }
            }
        }
        return List.copyOf(consumersByName.values());
    }

    /** Returns whether a server created the consumer for a mirror or source. Simulated servers create their own. */
    private static boolean isInternal(ConsumerConfig config) {
        return config.sourcing() || config.direct() || config.ackPolicy() == AckPolicy.FLOW_CONTROL;
    }

    /** Returns whether the server is the consumer's leader. Always true for an unclustered consumer. */
    private static boolean isConsumerLeader(String server, ConsumerInfo consumer) {
        ClusterInfo group = consumer.cluster();
        return group == null || group.leader().equals(server);
    }

    /** Converts a consumer. Only the leader reports the backlog; followers report 0. */
    private static CapturedCluster.Consumer consumer(ConsumerInfo info, boolean fromLeader) {
        ClusterInfo group = info.cluster();
        ConsumerConfigBuilder config = info.config().toBuilder().name(info.name());
        return new CapturedCluster.Consumer(
                config.build(),
                group == null || group.leader().isEmpty() ? Optional.empty() : Optional.of(group.leader()),
                info.delivered().consumerSeq() > 0,
                fromLeader ? Optional.of(info.numPending() + info.numAckPending()) : Optional.empty());
    }

    // ---- publish rate

    private Optional<PublishRate> publishRate(Key key, ReplicaReport preferredReport) {
        List<ReplicaReport> history = allReplicas.getOrDefault(key, List.of()).stream()
                .filter(replica -> replica.server().equals(preferredReport.server()))
                .sorted(Comparator.comparing(ReplicaReport::time))
                .toList();
        if (!history.isEmpty()) {
            ReplicaReport first = history.get(0);
            Duration interval = Duration.between(first.time(), preferredReport.time());
            if (interval.compareTo(MIN_RATE_INTERVAL) >= 0) {
                long published = lastSequence(preferredReport) - lastSequence(first);
                return rateOf(published, interval, true);
            }
        }
        return lifetimeRate(preferredReport);
    }

    private static Optional<PublishRate> lifetimeRate(ReplicaReport replica) {
        Instant lastMessage = replica.detail().state().lastTs();
        Duration lifetime = Duration.between(replica.detail().created(), lastMessage);
        Duration idleTime = Duration.between(lastMessage, replica.time());
        boolean isActive = idleTime.multipliedBy(LIFETIME_TO_MAX_IDLE_RATIO).compareTo(lifetime) < 0;
        StreamConfig config = replica.detail().config();
        long unusedSequences = config == null ? 0 : Math.max(0, config.firstSeq() - 1);
        return isActive && lifetime.compareTo(MIN_LIFETIME) >= 0
                ? rateOf(lastSequence(replica) - unusedSequences, lifetime, false)
                : Optional.empty();
    }

    private static long lastSequence(ReplicaReport replica) {
        return replica.detail().state().lastSeq();
    }

    private static Optional<PublishRate> rateOf(long messages, Duration time, boolean measured) {
        return messages <= 0
                ? Optional.empty()
                : Optional.of(new PublishRate(messages * 1000.0 / time.toMillis(), measured));
    }
}
