package wavetank.core.raft.node;

import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

/**
 * nats-server v2.14.5: one change at a time, in force when it is appended, official when it is committed, undone when it is cut off
 * ({@code membChange}). Three gaps come with it. An older peer state that is committed takes the change back. The commit of any change ends
 * the one that is in flight. What a peer has acknowledged before its removal goes on counting.
 */
public class SpeculativeMembershipProtocol implements MembershipProtocol {
    @Override
    public MembershipResult validate(RaftNode node, int peer, boolean removal) {
        if (node.members.isChanging()) {
            return MembershipResult.IN_PROGRESS;
        }
        if (!removal) {
            return MembershipResult.PROPOSED;
        }
        if (!node.members.contains(peer)) {
            return MembershipResult.NOT_FOUND;
        }
        return node.members.size() <= 1 ? MembershipResult.LAST_PEER : MembershipResult.PROPOSED;
    }

    @Override
    public void propose(RaftNode node, long now, int peer, boolean removal, RaftEffects out) {
        if (removal) {
            appendRemove(node, now, peer, out);
        } else if (!node.members.contains(peer)) {
            appendAdd(node, now, peer, out);
        }
    }

    /** NATS {@code sendMembershipChange}. A cluster of one has committed it before the new peer counts. */
    private static void appendAdd(RaftNode node, long now, int peer, RaftEffects out) {
        node.members.beginChange(node.lastIndex + 1, peer, false);
        if (!LeaderHandler.append(node, now, EntryBatch.of(new Entry.AddPeer(peer)), out)) {
            node.members.endChange();
            return;
        }
        node.members.add(peer);
        MembershipHandler.heartbeatIf(MembershipHandler.adjustClusterSize(node, now, true), node, now, out);
    }

    /** NATS {@code sendMembershipChange}. From here on the peer does not count, not even if it is the leader. */
    private static void appendRemove(RaftNode node, long now, int peer, RaftEffects out) {
        node.members.beginChange(node.lastIndex + 1, peer, true);
        if (!LeaderHandler.append(node, now, EntryBatch.of(new Entry.RemovePeer(peer)), out)) {
            node.members.endChange();
            return;
        }
        node.members.remove(peer);
        boolean shrunk = MembershipHandler.adjustClusterSize(node, now, false);
        if (node.members.clusterSize == 1) {
            LeaderHandler.tryCommit(node, now, node.lastIndex, out);
        }
        MembershipHandler.heartbeatIf(shrunk, node, now, out);
    }

    /** NATS {@code processAppendEntry}. */
    @Override
    public void onStored(RaftNode node, long now, int peer, boolean removal, RaftEffects out) {
        node.members.beginChange(node.lastIndex, peer, removal);
        MembershipHandler.apply(node, now, peer, removal);
    }

    /** NATS {@code addPeer}, {@code removePeer}. Whatever change was in flight, it no longer is. */
    @Override
    public void onCommitted(RaftNode node, long now, long index, int peer, boolean removal, RaftEffects out) {
        MembershipHandler.recordRemoval(node, now, peer, removal);
        boolean shrunk = MembershipHandler.apply(node, now, peer, removal);
        node.persistPeers(out);
        node.members.endChange();
        MembershipHandler.heartbeatIf(shrunk, node, now, out);
    }

    @Override
    public boolean onLeaderRemoved(RaftNode node, long now, RaftEffects out) {
        return true;
    }

    @Override
    public boolean countsAcksFrom(RaftNode node, int peer) {
        return node.members.contains(peer);
    }

    /** NATS {@code switchToCandidate}: not when the change concerns itself, even if nobody else can lead. */
    @Override
    public boolean canCampaign(RaftNode node) {
        return !node.members.isChanging(node.self);
    }

    /** NATS {@code tryCommit}: a leader that is being removed does not count itself. */
    @Override
    public int countReplicas(RaftNode node, long index) {
        return node.leaderState.acks.count(index, node.commit) + (node.members.contains(node.self) ? 1 : 0);
    }
}
