package wavetank.core.server.meta;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.PeerRemover;
import wavetank.core.meta.StreamAssignment;

/**
 * Drains servers before they are removed in the {@code textbook} profile: their replicas are first moved to other
 * servers, and only then do the servers leave the meta group.
 *
 * <p>Only the current meta leader records which servers are being drained. After a leader change the operator must
 * repeat the request, as for any uncommitted removal.
 */
final class ServerDrainer {
    /** Listener for servers that have no replicas left. */
    interface DrainListener {
        /** Tries to remove the server from the meta group. Returns false to be called again on the next tick. */
        boolean onDrained(int peer, Inbox reply);
    }

    private static final long PERIOD = SECOND;

    private final ServerContext env;
    private final MetaGroup meta;
    private final PeerRemover remover;
    private final DrainListener listener;

    /** Reply inbox of the removal request, by draining peer. */
    private final SortedMap<Integer, Inbox> draining = new TreeMap<>();

    private boolean tickScheduled;

    ServerDrainer(ServerContext env, MetaGroup meta, PeerRemover remover, DrainListener listener) {
        this.env = env;
        this.meta = meta;
        this.remover = remover;
        this.listener = listener;
    }

    void start(int peer, Inbox reply) {
        draining.put(peer, reply);
        moveStreamsOff(peer);
        scheduleTick();
    }

    /** Stops draining all servers after a leader change. */
    void clear() {
        draining.clear();
    }

    /** Returns whether a server is being drained, and so must not receive new replicas. */
    boolean isDraining(int peer) {
        return draining.containsKey(peer);
    }

    private void scheduleTick() {
        if (!tickScheduled && !draining.isEmpty()) {
            tickScheduled = true;
            env.scheduler().schedule(PERIOD, this::onTick);
        }
    }

    private void onTick() {
        tickScheduled = false;
        for (int peer : List.copyOf(draining.keySet())) {
            if (hasReplicas(peer)) {
                if (!meta.mustDeferPlanning()) {
                    moveStreamsOff(peer);
                }
            } else if (listener.onDrained(peer, draining.getOrDefault(peer, Inbox.NONE))) {
                draining.remove(peer);
            }
        }
        scheduleTick();
    }

    /** Returns whether a server has a replica in an applied or in-flight assignment. */
    boolean hasReplicas(int peer) {
        MetaState state = meta.state();
        for (String account : state.accounts()) {
            for (StreamAssignment stream : meta.inflight().streams(account).values()) {
                if (stream.group().hasReplicaOn(peer)) {
                    return true;
                }
            }
        }
        for (StreamAssignment stream : state.streams()) {
            if (stream.group().hasReplicaOn(peer) || hasConsumerReplica(stream, peer)) {
                return true;
            }
        }
        return false;
    }

    private boolean hasConsumerReplica(StreamAssignment stream, int peer) {
        for (ConsumerAssignment consumer : meta.state().consumers(stream.account(), stream.name())) {
            if (consumer.group().hasReplicaOn(peer)) {
                return true;
            }
        }
        return false;
    }

    /** Proposes new peers for the server's streams. A stream that cannot be placed now is retried on the next tick. */
    private void moveStreamsOff(int peer) {
        for (StreamAssignment stream : meta.inflight().streamsOn(peer)) {
            PeerRemover.RemovalPlan remap = remover.remove(stream, peer);
            if (removesPeer(peer, remap)) {
                meta.propose(remap.entries());
            }
        }
    }

    private static boolean removesPeer(int peer, PeerRemover.RemovalPlan remap) {
        return remap.entries().get(0) instanceof MetaEntry.AssignStream first
                && !first.assignment().group().isMember(peer);
    }
}
