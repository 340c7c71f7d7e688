package wavetank.sim.harness.context;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.model.Action;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.DiskSpec;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.model.topology.TimingProfile;
import wavetank.sim.model.topology.Topology;
import wavetank.sim.net.Latency;

/** Converts the cluster settings of a scenario to the engine's {@link ClusterSpec}. */
public final class ClusterSpecFactory {
    private static final int MAX_CACHED_LATENCY_TABLES = 256;

    /**
     * Latency tables, shared by all runs in the process. A table is immutable, and computing one takes longer than
     * starting a small cluster.
     */
    private static final LoadingCache<LatencySpec, Latency> LATENCY_TABLES = CacheBuilder.newBuilder()
            .maximumSize(MAX_CACHED_LATENCY_TABLES)
            .build(CacheLoader.from(ClusterSpecFactory::computeLatencyTable));

    private ClusterSpecFactory() {}

    public static ClusterSpec create(Scenario scenario, long seed) {
        return new ClusterSpec(
                seed,
                scenario.epoch(),
                servers(scenario),
                scenario.accounts().stream().map(ClusterSpecFactory::account).toList(),
                network(scenario.network()),
                disk(scenario.disk()),
                scenario.timing() == TimingProfile.PRODUCTION ? RaftTimings.PRODUCTION : RaftTimings.TEST_SUITE,
                profile(scenario.profile()));
    }

    public static RaftProfile profile(ServerProfile version) {
        return switch (version) {
            case V2_14_5 -> RaftProfile.V2_14_5;
            case V2_12_1 -> RaftProfile.V2_12_1;
            case TEXTBOOK -> RaftProfile.TEXTBOOK;
        };
    }

    private static List<ClusterSpec.Server> servers(Scenario scenario) {
        List<ClusterSpec.Server> servers = new ArrayList<>();
        boolean standalone = scenario.topology().servers().size() == 1;
        for (Topology.Cluster cluster : scenario.topology().clusters()) {
            for (Topology.Server server : cluster.servers()) {
                servers.add(new ClusterSpec.Server(
                        server.name(),
                        standalone ? ClusterSpec.NO_CLUSTER : cluster.name(),
                        server.tags(),
                        server.maxMemory(),
                        server.maxFile(),
                        options(server.config().withDefaults(scenario.config()))));
            }
        }
        return servers;
    }

    /** Returns the specification of a server that joins a running cluster. */
    public static ClusterSpec.Server server(Scenario scenario, Action.AddServer added) {
        String cluster = added.cluster()
                .orElseGet(() -> scenario.topology().clusters().get(0).name());
        return new ClusterSpec.Server(
                added.name(),
                cluster,
                added.tags(),
                Topology.DEFAULT_MAX_MEMORY,
                Topology.DEFAULT_MAX_FILE,
                options(scenario.config()));
    }

    private static ClusterSpec.Account account(AccountSpec account) {
        return new ClusterSpec.Account(
                account.name(),
                account.users().stream()
                        .map(u -> new ClusterSpec.User(u.user(), u.password()))
                        .toList(),
                account.jetStream(),
                account.limits());
    }

    private static ClusterSpec.Options options(ServerConfig config) {
        ClusterSpec.Options defaults = ClusterSpec.Options.DEFAULT;
        Optional<ServerConfig.Sync> sync = config.sync();
        return new ClusterSpec.Options(
                sync.map(s -> s.intervalMicros() * Micros.NANOS_PER_MICRO).orElse(defaults.syncIntervalNanos()),
                sync.map(ServerConfig.Sync::always).orElse(defaults.syncAlways()),
                config.maxHaAssets().orElse(defaults.maxHaAssets()),
                config.uniqueTag().orElse(defaults.uniqueTag()),
                toNanosOrDefault(config.pingIntervalMicros(), defaults.pingIntervalNanos()),
                toNanosOrDefault(config.lameDuckDurationMicros(), defaults.lameDuckNanos()),
                toNanosOrDefault(config.lameDuckGracePeriodMicros(), defaults.lameDuckGraceNanos()),
                config.metaCompact().orElse(defaults.metaCompact()),
                config.metaCompactSize().orElse(defaults.metaCompactSize()));
    }

    private static long toNanosOrDefault(OptionalLong micros, long defaultNanos) {
        return micros.isPresent() ? micros.getAsLong() * Micros.NANOS_PER_MICRO : defaultNanos;
    }

    private static ClusterSpec.Network network(NetworkSpec network) {
        List<ClusterSpec.LinkLatency> links = new ArrayList<>();
        for (NetworkSpec.PairRule pair : network.pairs()) {
            pair.rule()
                    .latency()
                    .ifPresent(latency ->
                            links.add(new ClusterSpec.LinkLatency(pair.from(), pair.to(), toLatencyTable(latency))));
        }
        return new ClusterSpec.Network(
                toLatencyTable(latency(network.route())),
                toLatencyTable(latency(network.gateway())),
                toLatencyTable(latency(network.client())),
                links);
    }

    private static LatencySpec latency(LinkRule rule) {
        return rule.latency()
                .orElseThrow(() -> new AssertionError("route, gateway and client rules always have a latency"));
    }

    private static ClusterSpec.Disk disk(DiskSpec disk) {
        return new ClusterSpec.Disk(toLatencyTable(disk.write()), toLatencyTable(disk.fsync()));
    }

    /** Returns the table that the engine samples for a scenario's latency distribution. */
    public static Latency toLatencyTable(LatencySpec latency) {
        return LATENCY_TABLES.getUnchecked(latency);
    }

    private static Latency computeLatencyTable(LatencySpec latency) {
        if (latency instanceof LatencySpec.Fixed fixed) {
            return Latency.fixed(fixed.micros());
        }
        if (latency instanceof LatencySpec.Uniform uniform) {
            return Latency.uniform(uniform.min(), uniform.max());
        }
        if (latency instanceof LatencySpec.Normal normal) {
            return Latency.normal(normal.mean(), normal.deviation());
        }
        if (latency instanceof LatencySpec.Exponential exponential) {
            return Latency.exponential(exponential.min(), exponential.mean());
        }
        if (latency instanceof LatencySpec.Lognormal lognormal) {
            return Latency.lognormal(lognormal.median(), lognormal.p99());
        }
        return Latency.quantiles(((LatencySpec.Quantiles) latency).micros());
    }
}
