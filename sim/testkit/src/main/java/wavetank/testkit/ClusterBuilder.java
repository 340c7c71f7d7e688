package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import wavetank.core.api.AccountLimits;
import wavetank.sim.check.Invariant;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.model.AllowedAnomaly;
import wavetank.sim.model.CheckSettings;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.Seeds;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.DiskSpec;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.LinkRule;
import wavetank.sim.model.topology.NetworkSpec;
import wavetank.sim.model.topology.ServerConfig;
import wavetank.sim.model.topology.ServerConfigBuilder;
import wavetank.sim.model.topology.ServerProfile;
import wavetank.sim.model.topology.TimingProfile;
import wavetank.sim.model.topology.Topology;

/**
 * Configures and starts a {@link Cluster}. The defaults are three servers of nats-server 2.14.5 with production timeouts,
 * one account named {@code APP}, a local network, seed 1, and all invariants checked.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder()
 *         .topology(ClusterTopology.ofServers(6).withZones(3))
 *         .uniqueTag("az:")
 *         .seed(seed)
 *         .build();
 * }</pre>
 *
 * <p>A builder can build any number of independent clusters. It is not thread-safe.
 */
public final class ClusterBuilder {
    private static final int DEFAULT_SERVERS = 3;

    private Topology topology = Topology.ofServers(DEFAULT_SERVERS);
    private long seed = 1;
    private ServerProfile version = ServerProfile.V2_14_5;
    private TimingProfile timing = TimingProfile.PRODUCTION;
    private final List<AccountSpec> accounts = new ArrayList<>(List.of(AccountSpec.named(AccountSpec.APP)));
    private final ServerConfigBuilder config = ServerConfigBuilder.builder(ServerConfig.NONE);
    private NetworkSpec.Transport transport = NetworkSpec.Transport.TCP;
    private LinkRule route = NetworkSpec.DEFAULT_ROUTE;
    private LinkRule gateway = NetworkSpec.DEFAULT_GATEWAY;
    private LinkRule client = NetworkSpec.DEFAULT_CLIENT;
    private OptionalDouble loss = OptionalDouble.empty();
    private OptionalDouble duplication = OptionalDouble.empty();
    private OptionalDouble reordering = OptionalDouble.empty();
    private DiskSpec disk = DiskSpec.DEFAULT;
    private final Set<Invariant> allowed = EnumSet.noneOf(Invariant.class);
    private final Set<Invariant> skipped = EnumSet.noneOf(Invariant.class);
    private boolean checksEnabled = true;

    ClusterBuilder() {}

    /**
     * Sets the topology to one cluster, {@code C1}, with servers named {@code n1}, {@code n2} and so on.
     *
     * @param count from 1 to 64; a single server is standalone and has no Raft groups
     * @return this builder
     */
    public ClusterBuilder servers(int count) {
        return topology(ClusterTopology.ofServers(count));
    }

    /**
     * Sets the clusters, servers and tags.
     *
     * @param topology for example {@code ClusterTopology.supercluster(3, 3)}
     * @return this builder
     */
    public ClusterBuilder topology(ClusterTopology topology) {
        this.topology = requireNonNull(topology, "topology").toTopology();
        return this;
    }

    /**
     * Sets the seed from which all latencies, timeouts and placements are derived.
     *
     * @param seed any value
     * @return this builder
     */
    public ClusterBuilder seed(long seed) {
        this.seed = seed;
        return this;
    }

    /**
     * Sets the server version whose behavior, including its known defects, is simulated.
     *
     * @param version {@code V2_14_5}, {@code V2_12_1}, or {@code TEXTBOOK} for Raft as in the paper
     * @return this builder
     */
    public ClusterBuilder version(ServerProfile version) {
        this.version = requireNonNull(version, "version");
        return this;
    }

    /**
     * Sets the Raft timeouts.
     *
     * @param timing {@code PRODUCTION}, with an election timeout of 4 to 9 s, or the shorter timeouts of the
     *     nats-server {@code TEST_SUITE}
     * @return this builder
     */
    public ClusterBuilder timing(TimingProfile timing) {
        this.timing = requireNonNull(timing, "timing");
        return this;
    }

    /**
     * Adds an account with JetStream and without limits. Use it through {@link Cluster#account}.
     *
     * @param name the name of the account
     * @return this builder
     */
    public ClusterBuilder account(String name) {
        return account(name, AccountLimits.UNLIMITED);
    }

    /**
     * Adds an account with JetStream limits, or sets the limits of an existing one, such as {@code APP}.
     *
     * @param name the name of the account
     * @param limits for example {@code AccountLimits.UNLIMITED.toBuilder().maxStreams(2).build()}; the other limits
     *     are {@code maxConsumers}, {@code maxAckPending}, and {@code maxMemory} and {@code maxStorage} in bytes
     * @return this builder
     */
    public ClusterBuilder account(String name, AccountLimits limits) {
        List<AccountSpec.User> users =
                AccountSpec.named(Arguments.requireServerName(name, "name")).users();
        AccountSpec account = new AccountSpec(name, users, true, requireNonNull(limits, "limits"));
        int index = accounts.stream().map(AccountSpec::name).toList().indexOf(name);
        if (index < 0) {
            accounts.add(account);
        } else {
            accounts.set(index, account);
        }
        return this;
    }

    /**
     * Makes the servers sync every write to disk ({@code sync_interval: always}), so that a power loss loses nothing.
     *
     * @return this builder
     */
    public ClusterBuilder syncAlways() {
        config.sync(Optional.of(ServerConfig.Sync.ALWAYS));
        return this;
    }

    /**
     * Sets the time between syncs to disk ({@code sync_interval}). A power loss can lose the writes since the last one.
     *
     * @param interval 2 min by default
     * @return this builder
     */
    public ClusterBuilder syncInterval(Duration interval) {
        config.sync(Optional.of(new ServerConfig.Sync(false, Arguments.positiveMicros(interval, "interval"))));
        return this;
    }

    /**
     * Requires the replicas of a stream to be on servers whose tags with this prefix differ ({@code unique_tag}).
     *
     * @param prefix for example {@code az:}, which goes with {@link ClusterTopology#withZones}
     * @return this builder
     */
    public ClusterBuilder uniqueTag(String prefix) {
        config.uniqueTag(Optional.of(Arguments.requireWord(prefix, "prefix")));
        return this;
    }

    /**
     * Limits the number of replicated streams and consumers per server ({@code max_ha_assets}).
     *
     * @param count at least 1; unlimited by default
     * @return this builder
     */
    public ClusterBuilder maxHaAssets(int count) {
        Arguments.requireAtLeast(count, 1, "count");
        config.maxHaAssets(OptionalInt.of(count));
        return this;
    }

    /**
     * Sets the interval of the pings with which servers detect a dead connection ({@code ping_interval}).
     *
     * @param interval 2 min by default; servers cap it for routes and gateways
     * @return this builder
     */
    public ClusterBuilder pingInterval(Duration interval) {
        config.pingIntervalMicros(OptionalLong.of(Arguments.positiveMicros(interval, "interval")));
        return this;
    }

    /**
     * Sets the timing of {@linkplain Cluster#lameDuck lame-duck mode}.
     *
     * @param duration the time within which clients are disconnected ({@code lame_duck_duration}); 2 min by default
     * @param gracePeriod the shorter time before the first disconnect ({@code lame_duck_grace_period}); 10 s by default
     * @return this builder
     */
    public ClusterBuilder lameDuckTiming(Duration duration, Duration gracePeriod) {
        long durationMicros = Arguments.positiveMicros(duration, "duration");
        long graceMicros = Arguments.positiveMicros(gracePeriod, "gracePeriod");
        if (graceMicros >= durationMicros) {
            throw new IllegalArgumentException("gracePeriod must be shorter than duration ("
                    + Arguments.format(duration) + "), but is " + Arguments.format(gracePeriod));
        }
        config.lameDuckDurationMicros(OptionalLong.of(durationMicros))
                .lameDuckGracePeriodMicros(OptionalLong.of(graceMicros));
        return this;
    }

    /**
     * Sets the size of the meta log at which servers take a snapshot of it ({@code meta_compact}).
     *
     * @param entries the number of log entries, at least 1
     * @return this builder
     */
    public ClusterBuilder metaCompact(long entries) {
        Arguments.requireAtLeast(entries, 1, "entries");
        config.metaCompact(OptionalLong.of(entries));
        return this;
    }

    /**
     * Sets the one-way latency between the servers of a cluster, uniformly distributed. The median of the default is
     * 0.25 ms.
     *
     * @param min the shortest latency, at least 1 µs
     * @param max the longest latency; equal to {@code min} for a constant one
     * @return this builder
     */
    public ClusterBuilder routeLatency(Duration min, Duration max) {
        route = LinkRule.ofLatency(latency(min, max));
        return this;
    }

    /**
     * Sets the one-way latency between the clusters of a supercluster, uniformly distributed. The median of the default
     * is 20 ms.
     *
     * @param min the shortest latency, at least 1 µs
     * @param max the longest latency; equal to {@code min} for a constant one
     * @return this builder
     */
    public ClusterBuilder gatewayLatency(Duration min, Duration max) {
        gateway = LinkRule.ofLatency(latency(min, max));
        return this;
    }

    /**
     * Sets the one-way latency between clients and their servers, uniformly distributed. The default is 0.1 ms.
     *
     * @param min the shortest latency, at least 1 µs
     * @param max the longest latency; equal to {@code min} for a constant one
     * @return this builder
     */
    public ClusterBuilder clientLatency(Duration min, Duration max) {
        client = LinkRule.ofLatency(latency(min, max));
        return this;
    }

    private static LatencySpec latency(Duration min, Duration max) {
        long minMicros = Arguments.positiveMicros(min, "min");
        long maxMicros = Arguments.positiveMicros(max, "max");
        Arguments.requireOrdered(min, max);
        return minMicros == maxMicros
                ? new LatencySpec.Fixed(minMicros)
                : new LatencySpec.Uniform(minMicros, maxMicros);
    }

    /**
     * Makes the links between servers lose packets, except during {@link #build()} and {@link Cluster#healAndSettle()}.
     * Over TCP, a lost packet is retransmitted and only causes a delay; see also {@link #datagrams}.
     *
     * @param probability per message, from 0 to 1
     * @return this builder
     */
    public ClusterBuilder packetLoss(double probability) {
        loss = probability(probability, "probability");
        return this;
    }

    /**
     * Sends Raft messages as datagrams instead of over TCP, so that they can be lost, duplicated and reordered. Real
     * servers never see such a network; use it to test the Raft protocol itself.
     *
     * <p>The NATS protocol relies on ordered delivery: a late heartbeat makes a follower remove newer entries that it
     * has already acknowledged. Reordering can therefore break quorum commit ({@link Invariant#S6}).
     *
     * @param duplicateProbability the probability that a message arrives twice, from 0 to 1
     * @param reorderProbability the probability that later messages can overtake a message, from 0 to 1
     * @return this builder
     */
    public ClusterBuilder datagrams(double duplicateProbability, double reorderProbability) {
        duplication = probability(duplicateProbability, "duplicateProbability");
        reordering = probability(reorderProbability, "reorderProbability");
        transport = NetworkSpec.Transport.DATAGRAM;
        return this;
    }

    private static OptionalDouble probability(double value, String name) {
        Arguments.requireRange(value, 0, 1, name);
        return value == 0 ? OptionalDouble.empty() : OptionalDouble.of(value);
    }

    /**
     * Sets constant disk latencies.
     *
     * @param write the latency of a write; 30 µs by default
     * @param sync the latency of a sync; the median of the default is 1.6 ms
     * @return this builder
     */
    public ClusterBuilder diskLatency(Duration write, Duration sync) {
        disk = new DiskSpec(
                new LatencySpec.Fixed(Arguments.micros(write, "write")),
                new LatencySpec.Fixed(Arguments.micros(sync, "sync")),
                disk.read(),
                disk.budget());
        return this;
    }

    /**
     * Skips every file corruption that would leave a Raft group without a majority of intact replicas.
     *
     * @return this builder
     */
    public ClusterBuilder recoverableDiskFaultsOnly() {
        disk = new DiskSpec(disk.write(), disk.fsync(), disk.read(), DiskSpec.Budget.RECOVERABLE);
        return this;
    }

    /**
     * Tolerates anomalies of some invariants. An <em>anomaly</em> is a violation that the injected faults cause on real
     * servers too, such as the loss of acknowledged messages ({@code Invariant.D2}) after a power loss. By default it
     * fails the test like any violation. Allowed anomalies are counted in {@link Cluster#anomalies()}. A violation that
     * the faults do not explain still fails the test.
     *
     * @param invariants the invariants; {@code Invariant.values()} for all
     * @return this builder
     */
    public ClusterBuilder allow(Invariant... invariants) {
        allowed.addAll(Arguments.listOf(invariants, "invariants"));
        return this;
    }

    /**
     * Disables the checks of some invariants. Prefer {@link #allow}, which still detects unexplained violations.
     *
     * @param invariants the invariants
     * @return this builder
     */
    public ClusterBuilder skip(Invariant... invariants) {
        skipped.addAll(Arguments.listOf(invariants, "invariants"));
        return this;
    }

    /**
     * Enables or disables all invariant checks. Assertions work either way.
     *
     * @param enabled true by default
     * @return this builder
     */
    public ClusterBuilder checkInvariants(boolean enabled) {
        checksEnabled = enabled;
        return this;
    }

    /**
     * Starts the servers and waits until all have joined the meta group and it has a leader.
     *
     * @return a cluster without streams, whose {@linkplain Cluster#now() time} is zero
     * @throws IllegalStateException if the cluster does not form within 5 min of virtual time, for example because the
     *     latency exceeds the election timeout
     */
    public Cluster build() {
        Scenario scenario = Scenario.builder("Recorded test", topology)
                .seeds(Seeds.of(seed, seed))
                .profile(version)
                .timing(timing)
                .accounts(accounts)
                .config(config.build())
                .network(new NetworkSpec(transport, impaired(route), impaired(gateway), client, List.of()))
                .disk(disk)
                .checks(new CheckSettings(
                        List.copyOf(checksEnabled ? skipped : EnumSet.allOf(Invariant.class)), 1, OptionalLong.empty()))
                .allow(allowed.stream()
                        .map(invariant -> new AllowedAnomaly(SourceLocation.UNKNOWN, invariant, Optional.empty()))
                        .toList())
                .build();
        ClusterDriver driver = new ClusterDriver(new ClusterHarness(scenario, seed, checksEnabled));
        try {
            driver.setUp();
        } catch (ScenarioException e) {
            throw new IllegalStateException("the cluster did not form with seed " + seed + ": " + e.problem(), e);
        }
        return new Cluster(driver);
    }

    private LinkRule impaired(LinkRule rule) {
        return new LinkRule(rule.latency(), loss, duplication, reordering, rule.bandwidth(), rule.capacity());
    }
}
