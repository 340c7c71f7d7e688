package wavetank.sim.explain;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;

/**
 * A read-only view of a simulation at one instant, used to build explanations. Times are in virtual µs since the
 * cluster was created ("cluster time").
 */
public interface ExplainContext {
    SimCluster cluster();

    /** Returns the account that owns the named stream. */
    String account(String stream);

    /** Returns the streams of all accounts. */
    List<StreamAssignment> streams();

    /** Converts cluster time to µs since the start of the scenario's timeline, which is when setup ends. */
    long toRunTime(long clusterTime);

    /** Returns the meta group and the groups of all assigned streams and consumers. */
    List<GroupRef> allGroups();

    Optional<SimServer> leader(GroupRef group);

    /** Returns the servers that a group is assigned to. */
    List<SimServer> peers(GroupRef group);

    /**
     * Returns the group's Raft node on a server, or null if the server is down, is not a peer, or the group does not
     * use Raft.
     */
    @Nullable
    RaftView view(SimServer server, GroupRef group);

    /** Returns the name of the Raft group, or an empty string if there is none. */
    String raftGroup(GroupRef group);

    /** Returns the most up-to-date meta state that any server has. */
    Optional<MetaState> assignments();

    /** Returns the election history, or empty if elections are not being recorded. */
    Optional<ElectionRecorder> elections();

    /**
     * Returns an independent simulation in the same state, built by replaying this run. Changes to it do not affect
     * this run.
     */
    Fork fork();

    /** Returns the faults active on a server's disk, in scenario syntax with their IDs; empty if there are none. */
    List<String> diskFaults(SimServer server);

    /** Returns the faults and network rules that impair the link from one server to another, in scenario syntax. */
    List<String> linkFaults(SimServer from, SimServer to);

    /** Returns the report lines of the invariant violation, or an empty list if there was none. */
    List<String> violation();

    /**
     * Replays the run from its start to the current instant, with the observer that the given factory creates for the
     * new cluster.
     */
    void replay(Function<SimCluster, ClusterObserver> observerFactory);

    /** A copy of the simulation that may be modified. */
    interface Fork extends ExplainContext {
        /** Sends a request and returns the response body, or a description of the failure. */
        String request(String subject, String body, String user);

        /** Advances virtual time by the given number of µs. */
        void advance(long micros);
    }
}
