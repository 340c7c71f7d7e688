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
import wavetank.sim.scenario.GroupRef;

/** A cluster at an instant, as those who explain it see it. Looking changes nothing. Times are of the cluster, µs. */
public interface ExplainContext {
    SimCluster cluster();

    /** Whose stream is meant by that name. */
    String account(String stream);

    /** All streams that names mean. */
    List<StreamAssignment> streams();

    /** A time of the cluster as time since t0. */
    long sinceStart(long clusterTime);

    /** All groups that should be there. */
    List<GroupRef> allGroups();

    Optional<SimServer> leader(GroupRef group);

    /** The servers that a group is assigned to. */
    List<SimServer> peers(GroupRef group);

    /** The RAFT node of a group on a server, or null: it does not run, is none of the peers, or there is no RAFT. */
    @Nullable
    RaftView view(SimServer server, GroupRef group);

    /** The name of the RAFT group, empty when there is none such. */
    String raftGroup(GroupRef group);

    /** What is known of the assignments where most is known. */
    Optional<MetaState> assignments();

    /** How leaders came to lead; empty when nobody has watched. */
    Optional<ElectionRecorder> elections();

    /** A second simulation that has come to this very point by the same way. What is done there is not done here. */
    Fork fork();

    /** What faults have done to a server's disk, in the words of scenario files, each with its name; empty when nothing is wrong. */
    List<String> diskFaults(SimServer server);

    /** What makes the way from one server to another worse than others, in the same words. */
    List<String> linkFaults(SimServer from, SimServer to);

    /** The rule that was broken, as it is reported; empty when none was. */
    List<String> violation();

    /** Plays the run again from its beginning to here, watched by what {@code observer} makes for its cluster. */
    void replay(Function<SimCluster, ClusterObserver> observer);

    /** A stage where things may be tried. */
    interface Fork extends ExplainContext {
        /** Sends a request and gives the answer, or what there is instead of one. */
        String request(String subject, String body, String user);

        /** Lets time pass, µs. */
        void advance(long micros);
    }
}
