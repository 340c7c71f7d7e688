package wavetank.core.kernel;

/**
 * Helpers for peer sets. A peer is a server index from 0 to 63, and a peer set is a {@code long} with one bit per peer.
 */
public final class PeerSets {
    /** The peer index that means no peer, no leader or no vote. */
    public static final int NO_PEER = -1;

    /** The set of all possible peers. */
    public static final long ALL = -1L;

    private PeerSets() {}

    /** Returns the set that contains only {@code peer}. */
    public static long of(int peer) {
        return 1L << peer;
    }

    public static boolean contains(long set, int peer) {
        return (set >>> peer & 1) != 0;
    }

    /** Returns the size of a majority of {@code clusterSize} peers. */
    public static int quorumOf(int clusterSize) {
        return clusterSize / 2 + 1;
    }
}
