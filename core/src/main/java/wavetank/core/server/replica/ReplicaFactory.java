package wavetank.core.server.replica;

import wavetank.core.meta.StreamAssignment;

/** Creates a stream replica in two steps, so that a restore can attach its own Raft node in between. */
interface ReplicaFactory {
    /** Opens and registers a replica over the stream's files, without a Raft node. */
    HostedStream open(StreamAssignment assignment);

    /** Starts retention checks and usage accounting for the replica. */
    void activate(HostedStream hosted);
}
