package wavetank.core.meta;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.stream.Storage;
import wavetank.core.placement.ServerView;
import wavetank.core.raft.RaftView;

/** What the meta leader knows of its cluster when it decides. */
public interface ClusterView {
    MetaState applied();

    InflightTracker inflight();

    /** The members of the meta group, in random order. {@code storage}: whose room is told. */
    List<ServerView> servers(Storage storage);

    /** Bytes that the leader's own server may still reserve for streams. */
    long reservableBytes(Storage storage);

    /** Whether the node table does not call that server offline. */
    boolean isOnline(int peer);

    /** Cluster of that server, empty when unknown. */
    String clusterOf(int peer);

    /** Whether groups change by their own logs alone, so that nothing is given up before others have it ({@link ReplicaHandoff}). */
    boolean usesLogReconfiguration();

    /** Whether there is no cluster: every group has one member, whatever is asked for. */
    boolean isStandalone();

    /** Whether the meta leader itself runs a node of that stream's group. */
    boolean hostsRaftNode(String account, String stream);

    /** Who shall lead new groups first, if somebody has said so; else {@link RaftView#NO_PEER}. */
    int preferredLeader();

    /** Whether somebody of that account listens on a subject. */
    boolean hasInterest(String account, String subject);

    /** Uniform in [0, bound). */
    int random(int bound);

    /** A fresh random id of 8 characters. */
    String randomId();

    /** The leader's wall time. */
    Instant wallTime();

    /** The leader's option {@code unique_tag}, or empty. */
    String uniqueTag();

    /** The leader's option {@code max_ha_assets}; 0 = no limit. */
    int maxHaAssets();
}
