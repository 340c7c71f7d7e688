package wavetank.sim.cluster;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.AccountLimits;
import wavetank.core.kernel.Micros;
import wavetank.core.raft.RaftProfile;
import wavetank.core.raft.RaftTimings;
import wavetank.sim.net.Latency;

/**
 * Configuration of a simulated cluster.
 *
 * @param epoch wall-clock time at the start of the run
 * @param servers in topology order; a server's position is its peer index
 * @param profile the nats-server version whose behavior all servers initially simulate
 */
public record ClusterSpec(
        long seed,
        Instant epoch,
        List<Server> servers,
        List<Account> accounts,
        Network network,
        Disk disk,
        RaftTimings timings,
        RaftProfile profile) {
    /** Cluster name of a standalone server, which runs JetStream without clustering. */
    public static final String NO_CLUSTER = "";

    /** Configuration of one server. Memory and storage limits are in bytes. */
    public record Server(
            String name, String cluster, List<String> tags, long maxMemory, long maxStorage, Options options) {}

    /**
     * An account and its users. The system account always exists; list it only to give it users besides {@link #ADMIN}.
     */
    public record Account(String name, List<User> users, boolean jetStream, AccountLimits limits) {}

    /** A user of an account. */
    public record User(String name, String password) {
        boolean hasCredentials(String user, String candidatePassword) {
            return name.equals(user) && password.equals(candidatePassword);
        }
    }

    /**
     * Server configuration options. Durations are in nanoseconds.
     *
     * @param lameDuckNanos the grace period plus the time over which clients are disconnected
     * @param metaCompact number of meta log entries above which the log is compacted; 0 to always compact
     * @param metaCompactSize the same threshold in bytes
     */
    public record Options(
            long syncIntervalNanos,
            boolean syncAlways,
            int maxHaAssets,
            String uniqueTag,
            long pingIntervalNanos,
            long lameDuckNanos,
            long lameDuckGraceNanos,
            long metaCompact,
            long metaCompactSize) {
        /** The NATS defaults. */
        public static final Options DEFAULT =
                new Options(120_000_000_000L, false, 0, "", 120_000_000_000L, 120_000_000_000L, 10_000_000_000L, 0, 0);
    }

    /** Latencies by link type, and overrides for individual links. */
    public record Network(Latency route, Latency gateway, Latency client, List<LinkLatency> links) {
        /** Default latencies: route lognormal(250us, 1ms), gateway lognormal(20ms, 35ms), client 100us. */
        public static final Network DEFAULT = new Network(
                Latency.lognormal(250, 1_000), Latency.lognormal(20_000, 35_000), Latency.fixed(100), List.of());
    }

    /** Latency of one link, identified by server names. */
    public record LinkLatency(String from, String to, Latency latency) {}

    /** Latencies of a disk write and of an fsync. */
    public record Disk(Latency write, Latency sync) {
        /**
         * The default latencies: 30 µs per write, and a lognormal fsync latency with a median of 1.6 ms and a 99th
         * percentile of 13 ms.
         *
         * <p>The median is fitted to the measured duration of leadership transfers, each of which takes four to five
         * consecutive synced writes (0.7 ms each on an idle machine). The spread is taken from synced writes on a
         * loaded machine, where the 95th and 99th percentiles were 4.7 and 8.2 times the median. The spread was not
         * validated against the transfer times.
         */
        public static final Disk DEFAULT = new Disk(Latency.fixed(30), Latency.lognormal(1_600, 13_000));

        /**
         * Returns a disk with the default write latency and a lognormal sync latency with this median and 99th
         * percentile, in µs.
         */
        public static Disk withSyncLatency(long median, long p99) {
            return new Disk(DEFAULT.write, Latency.lognormal(median, p99));
        }
    }

    /** The system account user of every topology: {@code admin}, password {@code s3cr3t!}. */
    public static final User ADMIN = new User("admin", "s3cr3t!");

    /** The default account: {@code APP}, user {@code app}, password {@code app}. */
    public static final Account APP =
            new Account("APP", List.of(new User("app", "app")), true, AccountLimits.UNLIMITED);

    private static final long GIB = 1L << 30;

    public ClusterSpec {
        servers = List.copyOf(servers);
        accounts = List.copyOf(accounts);
    }

    /** Returns a server with the default limits: 1 GiB of memory and 10 GiB of file storage. */
    public static Server server(String name, String cluster) {
        return new Server(name, cluster, List.of(), GIB, 10 * GIB, Options.DEFAULT);
    }

    /** Returns a configuration with these servers and defaults for everything else. */
    public static ClusterSpec of(long seed, List<Server> servers) {
        return new ClusterSpec(
                seed,
                Instant.parse("2026-01-01T00:00:00Z"),
                servers,
                List.of(APP),
                Network.DEFAULT,
                Disk.DEFAULT,
                RaftTimings.PRODUCTION,
                RaftProfile.V2_14_5);
    }

    /** Returns the wall-clock time, without skew, at virtual time {@code now} (µs). */
    public Instant wallClockAt(long now) {
        return epoch.plusNanos(now * Micros.NANOS_PER_MICRO);
    }

    /** Returns a copy with one more server. */
    ClusterSpec with(Server server) {
        List<Server> extended = new ArrayList<>(servers);
        extended.add(server);
        return new ClusterSpec(seed, epoch, extended, accounts, network, disk, timings, profile);
    }

    /** Returns a copy with different disk latencies. */
    public ClusterSpec with(Disk newDisk) {
        return new ClusterSpec(seed, epoch, servers, accounts, network, newDisk, timings, profile);
    }
}
