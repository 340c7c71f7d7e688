package wavetank.bench.jetstream;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.testkit.Cluster;
import wavetank.testkit.PeerStatus;
import wavetank.testkit.ServerDescription;
import wavetank.testkit.StreamHandle;

/**
 * Measures the time from removing one of six servers until each of its R3 streams has a replacement replica and a
 * leader. The score is wall time, because the CPU time of an iteration would include the setup step in which the
 * removed server rejoins with an empty disk.
 *
 * <p>Target: 1 ms per stream, with both 100 and 1,000 streams per server.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(NANOSECONDS)
public class ServerRemovalBench extends BenchmarkDefaults {
    private static final int INITIAL_SERVERS = 5;
    private static final int REPLICAS = 3;
    private static final Duration JOIN_TIME = Duration.ofSeconds(15);
    private static final int MAX_MOVE_SECONDS = 600;

    /** The number of stream replicas on each of the five initial servers. The sixth server starts without streams. */
    @Param({"100", "1000"})
    public int streamsPerServer = 100;

    private Cluster cluster = createCluster();
    private List<StreamHandle> streams = List.of();
    private @Nullable String removedServer;

    @Setup
    public void setUp() {
        cluster = createCluster();
        for (int i = 0; i < streamsPerServer * INITIAL_SERVERS / REPLICAS; i++) {
            cluster.addStream("S" + i, REPLICAS, "s" + i);
        }
        streams = cluster.streams();
        removedServer = null;
        cluster.addServer("n6");
        cluster.runFor(JOIN_TIME);
    }

    private static Cluster createCluster() {
        Cluster cluster = Cluster.builder()
                .servers(INITIAL_SERVERS)
                .checkInvariants(false)
                .build();
        // Excludes the event log, which checks every new replica after every event until it has caught up.
        cluster.harness().cluster().setObserver(ClusterObserver.NONE);
        return cluster;
    }

    /** Restarts the last removed server with an empty disk. */
    @Setup(Level.Invocation)
    public void restartRemovedServer() {
        String server = removedServer;
        if (server != null) {
            cluster.kill(server);
            cluster.wipe(server);
            cluster.start(server);
            cluster.runFor(JOIN_TIME);
        }
    }

    @Benchmark
    public long serverRemoved() {
        ServerDescription server = mostLoadedFollower();
        removedServer = server.name();
        cluster.removeServer(server.name());
        // Polls once per second, because checking every stream after every event would dominate the score.
        for (int seconds = 0; !streams.stream().allMatch(stream -> hasMovedOff(stream, server.name())); seconds++) {
            if (seconds == MAX_MOVE_SECONDS) {
                throw new IllegalStateException("the streams did not move off " + server.name() + " in " + cluster);
            }
            cluster.runFor(Duration.ofSeconds(1));
        }
        return server.replicas();
    }

    /** Returns the server with the most streams, other than the meta leader. */
    private ServerDescription mostLoadedFollower() {
        return cluster.meta().followers().stream()
                .map(cluster::server)
                .max(Comparator.comparingInt(ServerDescription::replicas))
                .orElseThrow();
    }

    private static boolean hasMovedOff(StreamHandle stream, String server) {
        List<PeerStatus> peers = stream.status().peers();
        return peers.size() == REPLICAS
                && peers.stream()
                        .allMatch(peer -> peer.current() && !peer.server().equals(server));
    }
}
