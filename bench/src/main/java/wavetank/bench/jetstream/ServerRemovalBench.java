package wavetank.bench.jetstream;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static wavetank.core.kernel.Micros.SECOND;

import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.core.meta.MetaState;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.ClusterSpec;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.SimClient;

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

    /** The number of stream replicas on each of the five initial servers. The sixth server starts without streams. */
    @Param({"100", "1000"})
    public int streamsPerServer = 100;

    private BenchCluster cluster = new BenchCluster(INITIAL_SERVERS);
    private @Nullable SimServer removedServer;

    @Setup
    public void setUp() {
        cluster = new BenchCluster(INITIAL_SERVERS);
        SimClient client = cluster.connectClient("APP");
        int streams = streamsPerServer * INITIAL_SERVERS / REPLICAS;
        for (int i = 0; i < streams; i++) {
            cluster.request(
                    client,
                    "$JS.API.STREAM.CREATE.S" + i,
                    "{\"name\":\"S" + i + "\",\"subjects\":[\"s" + i + "\"],\"num_replicas\":3,"
                            + "\"retention\":\"limits\",\"storage\":\"file\",\"discard\":\"old\"}");
        }
        removedServer = null;
        cluster.simCluster().add(ClusterSpec.server("n6", "C1"));
        cluster.advance(15 * SECOND);
    }

    /** Restarts the last removed server with an empty disk. */
    @Setup(Level.Invocation)
    public void restartRemovedServer() {
        SimServer server = removedServer;
        if (server != null) {
            cluster.simCluster().exitNow(server);
            cluster.simCluster().wipe(server);
            cluster.simCluster().start(server);
            cluster.advance(15 * SECOND);
        }
    }

    @Benchmark
    public long serverRemoved() {
        SimServer serverToRemove = mostLoadedServer();
        int streamsToMove = assignments().streamCountOn(serverToRemove.index());
        removedServer = serverToRemove;
        cluster.request(
                cluster.connectClient("$SYS"), "$JS.API.SERVER.REMOVE", "{\"peer\":\"" + serverToRemove.name() + "\"}");
        while (!allStreamsMovedOff(serverToRemove)) {
            cluster.advance(SECOND);
        }
        return streamsToMove;
    }

    private ServerInspector metaLeader() {
        for (SimServer server : cluster.simCluster().servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            if (inspector != null && inspector.isMetaLeader()) {
                return inspector;
            }
        }
        throw new IllegalStateException("no meta leader");
    }

    private MetaState assignments() {
        return metaLeader().assignments();
    }

    /** Returns the server with the most streams, excluding the client's server and the meta leader. */
    private SimServer mostLoadedServer() {
        SimServer mostLoaded = null;
        for (SimServer server : cluster.simCluster().servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            boolean excluded = server.index() == 0 || inspector == null || inspector.isMetaLeader();
            boolean moreLoaded = mostLoaded == null
                    || assignments().streamCountOn(server.index())
                            > assignments().streamCountOn(mostLoaded.index());
            if (!excluded && moreLoaded) {
                mostLoaded = server;
            }
        }
        if (mostLoaded == null) {
            throw new IllegalStateException("no server can be removed");
        }
        return mostLoaded;
    }

    private boolean allStreamsMovedOff(SimServer serverToRemove) {
        MetaState state = assignments();
        boolean allMoved = state.streamCountOn(serverToRemove.index()) == 0;
        for (SimServer server : cluster.simCluster().servers()) {
            ServerInspector inspector = server.inspectorOrNull();
            if (server != serverToRemove && inspector != null) {
                allMoved &= inspector.streams().size() == state.streamCountOn(server.index())
                        && inspector.streams().stream().allMatch(ServerRemovalBench::isCaughtUpAndHasLeader);
            }
        }
        return allMoved;
    }

    private static boolean isCaughtUpAndHasLeader(StreamNode stream) {
        return !stream.isCatchingUp() && stream.member().view().leader() != RaftView.NO_PEER;
    }
}
