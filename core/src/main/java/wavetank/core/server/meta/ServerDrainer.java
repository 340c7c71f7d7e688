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
import wavetank.core.raft.MembershipResult;

/**
 * Servers that an operator removes, in a profile whose groups change by their own logs alone: others take over their replicas first, then the meta group lets them
 * go. Only the meta leader knows of it; the next one must be asked again, as with any removal that is not committed.
 */
final class ServerDrainer {
    private static final long PERIOD = SECOND;

    private final ServerContext env;
    private final MetaController meta;

    /** By peer: who is to be told. */
    private final SortedMap<Integer, Inbox> draining = new TreeMap<>();

    private boolean tickScheduled;

    ServerDrainer(ServerContext env, MetaController meta) {
        this.env = env;
        this.meta = meta;
    }

    void begin(int peer, Inbox reply) {
        draining.put(peer, reply);
        moveStreamsOff(peer);
        scheduleTick();
    }

    /** Another server may lead now. */
    void clear() {
        draining.clear();
    }

    /** Whether nothing new may be placed there. */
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
                if (!meta.readBarrier().hasUnappliedHandoff()) {
                    moveStreamsOff(peer);
                }
            } else if (!meta.isRemovalPending()
                    && meta.removeMember(peer, draining.getOrDefault(peer, Inbox.NONE))
                            != MembershipResult.IN_PROGRESS) {
                draining.remove(peer);
            }
        }
        scheduleTick();
    }

    /** Whether that server has a replica, or is about to get one. */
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

    /** Its streams go elsewhere; those for which there is no place now are tried again. */
    private void moveStreamsOff(int peer) {
        for (StreamAssignment stream : meta.inflight().streamsOn(peer)) {
            PeerRemover.Remap remap = meta.remover().remove(stream, peer);
            if (removesPeer(peer, remap)) {
                meta.propose(remap.entries());
            }
        }
    }

    private static boolean removesPeer(int peer, PeerRemover.Remap remap) {
        return remap.entries().get(0) instanceof MetaEntry.AssignStream first
                && !first.assignment().group().isMember(peer);
    }
}
