package wavetank.sim.importer;

import com.google.common.math.LongMath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import wavetank.core.api.AccountLimits;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.common.Placement;
import wavetank.core.api.monitor.AccountDetail;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.JetStreamLimits;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.kernel.Micros;
import wavetank.sim.importer.CapturedCluster.ConfigOrigin;
import wavetank.sim.importer.CapturedCluster.Server;
import wavetank.sim.importer.CapturedResponses.ServerReport;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.Topology;

/** Reconstructs a cluster from what each server reported about itself and its peers. */
final class ClusterReconstructor {
    /**
     * A peer that is not current is considered down after this long without contact with the meta leader. Heartbeats
     * normally provide contact every second.
     */
    private static final long DOWN_AFTER_NANOS = 5_000_000_000L;

    private static final long NANOS_PER_MICRO = 1_000;
    private static final String DEFAULT_CLUSTER = "C1";
    private static final int MIN_SERVERS = 3;

    private final CapturedResponses responses;
    private final ImportNotes notes;
    private final List<ServerReport> reports;

    /** The latest report of each server. */
    private final SortedMap<String, ServerReport> latestReports = new TreeMap<>();

    ClusterReconstructor(CapturedResponses responses, ImportNotes notes) {
        this.responses = responses;
        this.notes = notes;
        this.reports = inLargestDomain(responses.serverReports());
        reports.forEach(report -> latestReports.put(report.server().name(), report));
    }

    /** Keeps the servers of the largest JetStream domain. Other domains have their own meta groups. */
    private List<ServerReport> inLargestDomain(List<ServerReport> all) {
        SortedMap<String, Set<String>> domains = new TreeMap<>();
        all.forEach(report -> domains.computeIfAbsent(report.server().domain(), domain -> new LinkedHashSet<>())
                .add(report.server().name()));
        if (domains.size() <= 1) {
            return all;
        }
        String largest = domains.entrySet().stream()
                .max(Comparator.comparingInt(domain -> domain.getValue().size()))
                .orElseThrow()
                .getKey();
        notes.add("clusters", "omitted the servers of other JetStream domains");
        return all.stream()
                .filter(report -> report.server().domain().equals(largest))
                .toList();
    }

    CapturedCluster reconstruct() {
        List<CapturedCluster.Stream> streams =
                new StreamReconstructor(reports, latestReports, responses.streams()).streams();
        if (reports.isEmpty() && streams.isEmpty()) {
            throw new CaptureException("no JetStream data found: " + CaptureFile.EXPECTED_INPUT);
        }
        if (streams.isEmpty()
                && reports.stream().anyMatch(report -> report.info().streams() > 0)) {
            throw new CaptureException("the capture has stream counts but no stream details: capture with"
                    + " 'nats server request jetstream --all'");
        }
        List<Server> servers = servers(streams);
        return new CapturedCluster(
                responses.latestTime(),
                servers,
                metaLeader(),
                accounts(streams),
                streams,
                new LatencyEstimator(responses, reports).latencies());
    }

    // ---- servers

    private List<Server> servers(List<CapturedCluster.Stream> streams) {
        List<Server> servers = new ArrayList<>();
        latestReports.values().forEach(report -> servers.add(server(report)));
        SortedSet<String> unreportedServers = new TreeSet<>();
        metaFollowers().forEach(peer -> unreportedServers.add(peer.name()));
        streams.forEach(stream -> unreportedServers.addAll(stream.servers()));
        unreportedServers.removeAll(latestReports.keySet());
        for (String name : unreportedServers) {
            servers.add(new MissingServerEstimator(servers, streams, totalBytes(streams))
                    .estimate(name, clusterOf(name), isDown(name)));
        }
        for (int i = 1; servers.size() < requiredServerCount(streams) && latestReports.isEmpty(); i++) {
            servers.add(MissingServerEstimator.defaultServer("n" + i, placementCluster(streams), totalBytes(streams)));
        }
        servers.sort(Comparator.comparing(Server::cluster).thenComparing(Server::name, NaturalOrder.COMPARATOR));
        return servers;
    }

    private Server server(ServerReport report) {
        JetStreamInfo info = report.info();
        String cluster = report.server().cluster();
        return new Server(
                report.server().name(),
                cluster.isEmpty() ? DEFAULT_CLUSTER : cluster,
                report.server().version(),
                report.server().tags(),
                limitOrDefault(info.config().maxMemory(), Topology.DEFAULT_MAX_MEMORY),
                limitOrDefault(info.config().maxStorage(), Topology.DEFAULT_MAX_FILE),
                new CapturedCluster.Usage(
                        info.usage().storage(),
                        info.usage().reservedStorage(),
                        info.usage().haAssets()),
                config(info.config(), info.limits(), responses.pingInterval(info.serverId())),
                ConfigOrigin.REPORTED,
                isDown(report.server().name()));
    }

    private static int requiredServerCount(List<CapturedCluster.Stream> streams) {
        return streams.stream()
                .mapToInt(stream -> stream.config().numReplicas())
                .reduce(MIN_SERVERS, Math::max);
    }

    private static long totalBytes(List<CapturedCluster.Stream> streams) {
        return streams.stream().mapToLong(stream -> Math.max(0, stream.bytes())).reduce(0, LongMath::saturatedAdd);
    }

    private static String placementCluster(List<CapturedCluster.Stream> streams) {
        return streams.stream()
                .flatMap(stream -> Stream.ofNullable(stream.config().placement()))
                .map(Placement::cluster)
                .filter(cluster -> !cluster.isEmpty())
                .findFirst()
                .orElse(DEFAULT_CLUSTER);
    }

    private static long limitOrDefault(long bytes, long defaultLimit) {
        return bytes < 0 ? defaultLimit : bytes;
    }

    private static ServerConfig config(JetStreamConfig config, JetStreamLimits limits, long pingNanos) {
        Optional<ServerConfig.Sync> sync = config.syncIntervalNanos() >= Micros.MILLISECOND * NANOS_PER_MICRO
                ? Optional.of(new ServerConfig.Sync(false, config.syncIntervalNanos() / NANOS_PER_MICRO))
                : Optional.empty();
        return new ServerConfig(
                config.syncAlways() ? Optional.of(ServerConfig.Sync.ALWAYS) : sync,
                pingNanos >= NANOS_PER_MICRO ? OptionalLong.of(pingNanos / NANOS_PER_MICRO) : OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty(),
                limits.maxHaAssets() > 0 ? OptionalInt.of(limits.maxHaAssets()) : OptionalInt.empty(),
                config.uniqueTag().isEmpty() ? Optional.empty() : Optional.of(config.uniqueTag()),
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    /** Returns the server's cluster according to the streams placed on it, or an empty string if unknown. */
    private String clusterOf(String server) {
        return Stream.concat(
                        latestReports.values().stream()
                                .flatMap(report -> report.info().accountDetails().stream())
                                .flatMap(account -> Stream.ofNullable(account.streams()))
                                .flatMap(List::stream),
                        responses.streams().stream().map(CapturedResponses.SeparatelyCapturedStream::detail))
                .map(stream -> stream.cluster())
                .filter(Objects::nonNull)
                .filter(group -> group.leader().equals(server)
                        || group.replicas().stream()
                                .anyMatch(peer -> peer.name().equals(server)))
                .map(ClusterInfo::name)
                .findFirst()
                .orElse("");
    }

    // ---- the meta group

    /** Returns the followers of the meta group. Only the meta leader reports them. */
    private List<PeerInfo> metaFollowers() {
        return metaGroupReports()
                .map(MetaClusterInfo::replicas)
                .filter(Objects::nonNull)
                .reduce((earlier, later) -> later)
                .orElse(List.of());
    }

    private Optional<String> metaLeader() {
        return metaGroupReports()
                .map(MetaClusterInfo::leader)
                .filter(leader -> !leader.isEmpty())
                .reduce((earlier, later) -> later);
    }

    private Stream<MetaClusterInfo> metaGroupReports() {
        return reports.stream().map(report -> report.info().meta()).filter(Objects::nonNull);
    }

    private boolean isDown(String server) {
        return metaFollowers().stream()
                .filter(peer -> peer.name().equals(server))
                .anyMatch(peer -> peer.offline() || (!peer.current() && peer.activeNanos() > DOWN_AFTER_NANOS));
    }

    // ---- accounts

    private List<CapturedCluster.Account> accounts(List<CapturedCluster.Stream> streams) {
        SortedMap<String, AccountLimits> limits = new TreeMap<>();
        streams.forEach(stream -> limits.put(stream.account(), AccountLimits.UNLIMITED));
        latestReports.values().stream()
                .flatMap(report -> report.info().accountDetails().stream())
                .forEach(account -> limits.put(account.name(), limits(account)));
        return limits.entrySet().stream()
                .map(account -> new CapturedCluster.Account(account.getKey(), account.getValue()))
                .sorted(Comparator.comparingLong((CapturedCluster.Account account) -> -streams.stream()
                                .filter(stream -> stream.account().equals(account.name()))
                                .count())
                        .thenComparing(CapturedCluster.Account::name))
                .toList();
    }

    /**
     * Returns an account's limits, which JSZ reports in the account's {@code reserved_memory} and
     * {@code reserved_storage} fields.
     */
    private static AccountLimits limits(AccountDetail account) {
        JetStreamUsage usage = account.usage();
        return new AccountLimits(
                limitFromReservation(usage.reservedMemory(), usage.memory()),
                limitFromReservation(usage.reservedStorage(), usage.storage()),
                -1,
                -1,
                -1,
                -1,
                -1,
                false);
    }

    /**
     * Returns the reserved bytes as the limit, or −1 (unlimited) if they are below the usage. The latter happens for an
     * unlimited account, whose value is the maximum uint64 and is parsed as −1, and for an account with tiered limits,
     * which JSZ does not report.
     */
    private static long limitFromReservation(long reserved, long used) {
        return reserved < used ? -1 : reserved;
    }
}
