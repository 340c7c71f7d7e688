package wavetank.core.meta;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.stream.Storage;
import wavetank.core.placement.ServerView;
import wavetank.core.raft.RaftView;

/** The meta leader's view of the cluster, which is the input to its placement and assignment decisions. */
public interface ClusterView {
    /** Returns the state produced by the applied entries of the meta log. */
    MetaState applied();

    /** Returns the tracker of assignment changes that are proposed but not yet applied. */
    InflightTracker inflight();

    /**
     * Returns the members of the meta group in random order.
     *
     * @param storage the storage type whose free space is reported
     */
    List<ServerView> servers(Storage storage);

    /** Returns the bytes that the leader's own server can still reserve for streams. */
    long reservableBytes(Storage storage);

    /** Returns whether a server is known and not marked offline. */
    boolean isOnline(int peer);

    /** Returns a server's cluster, or an empty string if the server is unknown. */
    String clusterOf(int peer);

    /** Returns whether this is a standalone server, in which case every group has one member. */
    boolean isStandalone();

    /** Returns whether the meta leader itself runs a Raft node of the stream. */
    boolean hostsRaftNode(String account, String stream);

    /** Returns the server that should lead new groups, or {@link RaftView#NO_PEER} for a random choice. */
    int preferredLeader();

    /** Returns whether the subject has a subscriber in the account. */
    boolean hasInterest(String account, String subject);

    /** Returns a uniform random number in [0, bound). */
    int random(int bound);

    /** Returns a new random id of 8 characters. */
    String randomId();

    /** Returns the time on the leader's wall clock. */
    Instant wallTime();

    /** Returns the leader's {@code unique_tag} option, or an empty string. */
    String uniqueTag();

    /** Returns the leader's {@code max_ha_assets} option, or 0 for no limit. */
    int maxHaAssets();
}
