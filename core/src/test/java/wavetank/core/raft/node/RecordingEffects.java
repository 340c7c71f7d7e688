package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.storage.RaftStorage;

/** Records a node's effects as lines of text, in order. */
final class RecordingEffects implements RaftEffects {
    final List<String> lines = new ArrayList<>();
    private final RaftStorage storage;
    private @Nullable RaftNode node;

    RecordingEffects(RaftStorage storage) {
        this.storage = storage;
    }

    void attach(RaftNode target) {
        node = target;
    }

    @Override
    public void voteRequest(long term, long lastTerm, long lastIndex) {
        lines.add("-> all vote? term=" + term + " last=" + lastTerm + ":" + lastIndex);
    }

    @Override
    public void voteResponse(int to, long term, boolean granted, boolean empty) {
        lines.add("-> " + to + " vote " + (granted ? "granted" : "refused") + (empty ? " (empty)" : "") + " term="
                + term);
    }

    @Override
    public void appendEntry(long term, long commit, long prevTerm, long prevIndex, EntryBatch entries) {
        String description = entries.entryCount() == 0 ? "heartbeat" : "append " + RaftTestFormat.entries(entries);
        lines.add("-> all " + description + " term=" + term + " prev=" + prevTerm + ":" + prevIndex + " commit="
                + commit);
    }

    @Override
    public void catchupEntry(
            int to,
            long inbox,
            long term,
            long commit,
            long prevTerm,
            long prevIndex,
            EntryBatch entries,
            long leaderTerm) {
        lines.add("-> " + to + " catchup " + RaftTestFormat.entries(entries) + " term=" + term + " prev=" + prevTerm
                + ":" + prevIndex + " commit=" + commit + " leaderTerm=" + leaderTerm);
    }

    @Override
    public void appendResponse(int to, long term, long index, boolean success, long inbox) {
        String kind = success ? "ack" : inbox != 0 ? "request catch-up after" : "reject stale term, at";
        lines.add("-> " + to + " " + kind + " " + term + ":" + index);
    }

    @Override
    public void forwardProposal(EntryBatch entries) {
        lines.add("-> leader propose " + RaftTestFormat.entries(entries));
    }

    @Override
    public void forwardRemovePeer(int peer) {
        lines.add("-> leader remove " + peer);
    }

    @Override
    public void persistedVote() {
        lines.add("persist term=" + storage.term() + " vote=" + RaftTestFormat.peer(storage.vote()));
    }

    @Override
    public void persistedPeers() {
        lines.add("persist peers=" + RaftTestFormat.peers(storage.peers()) + " size=" + storage.clusterSize());
    }

    @Override
    public void stored(long index, int bytes) {
        lines.add("store " + index + " (" + bytes + " B)");
    }

    @Override
    public void truncated(long index) {
        lines.add("truncate to " + index);
    }

    @Override
    public void persistedSnapshot(long index) {
        lines.add("persist snapshot " + index);
    }

    @Override
    public void committed(long commit) {
        lines.add("commit " + commit);
    }

    @Override
    public void snapshotReceived(long index) {
        lines.add("restore snapshot: " + index
                + (node == null ? "" : " " + node.snapshot().state()));
    }

    @Override
    public void leadershipChanged(boolean leader, long term) {
        lines.add((leader ? "leads" : "does not lead") + " in term " + term);
    }

    @Override
    public void catchupChanged(boolean active) {
        lines.add("catching up: " + active);
    }

    @Override
    public void closed() {
        lines.add("closed");
    }

    @Override
    public void log(LogLevel level, String line) {
        lines.add(level + " " + line);
    }
}
