package wavetank.core.raft;

/**
 * Settings for one Raft node.
 *
 * @param group the group's number in the simulation, used as a key for random draws
 * @param self this node's peer index
 * @param profile the server version to simulate
 * @param timings the timer settings
 * @param recovering whether an empty log suggests data loss; NATS sets this for the meta group and for recovered
 *     assignments
 * @param scaleUp whether a node with an empty log is an observer until its first entry (NATS {@code group.ScaleUp})
 * @param observer whether the node never campaigns
 */
public record RaftOptions(
        int group,
        int self,
        RaftProfile profile,
        RaftTimings timings,
        boolean recovering,
        boolean scaleUp,
        boolean observer) {}
