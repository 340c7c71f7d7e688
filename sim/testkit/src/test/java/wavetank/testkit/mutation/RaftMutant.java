package wavetank.testkit.mutation;

import java.util.function.Supplier;
import wavetank.sim.check.Mutant;

/**
 * The bugs that the tests plant in the Raft code. All of them are compiled into one copy of the project, in which each
 * is behind a condition that holds only during {@link #whileActive}.
 */
enum RaftMutant {
    VOTE_NOT_PERSISTED,
    STALE_TERM_ENTRY_COMMITTED,
    REMOVED_PEER_COUNTED,
    REMOVAL_COMMITTED_WHEN_APPENDED,
    CONFLICTING_SUFFIX_KEPT,
    TRUNCATION_BELOW_COMMIT,
    SNAPSHOT_APPLIED_AT_LOWER_INDEX,
    ELECTION_TIMER_NOT_RESET,
    CATCHUP_NEVER_RESUMED;

    private static final String ACTIVE_MUTANT = "wavetank.raft.mutant";

    /** Returns a class loader with a copy of the project and its tests that contains all mutants. */
    static ClassLoader compileAll() {
        Mutant sources = new Mutant();
        for (RaftMutant mutant : values()) {
            mutant.plant(sources);
        }
        return sources.loader();
    }

    <T> T whileActive(Supplier<T> task) {
        System.setProperty(ACTIVE_MUTANT, name());
        try {
            return task.get();
        } finally {
            System.clearProperty(ACTIVE_MUTANT);
        }
    }

    private Mutant plant(Mutant sources) {
        String active = "\"" + name() + "\".equals(System.getProperty(\"" + ACTIVE_MUTANT + "\"))";
        return switch (this) {
            case VOTE_NOT_PERSISTED ->
                sources.with(
                        "raft.node.RaftState",
                        "vote = (byte) candidate; return persistVote(out);",
                        "vote = (byte) candidate; return (candidate != self && " + active + ") || persistVote(out);");
            case STALE_TERM_ENTRY_COMMITTED ->
                sources.with(
                                "raft.node.LeaderHandler",
                                "ack.term != node.term() || !node.protocol",
                                "(ack.term != node.term() && !" + active + ") || !node.protocol")
                        .with(
                                "raft.node.LeaderHandler",
                                "node.becomeLeader(now, node.lastIndex() + 1, out);",
                                "if (" + active + ") { node.becomeLeader(now, node.lastIndex(), out);"
                                        + " Replicator.sendHeartbeat(node, now, out);"
                                        + " if (node.processed() >= node.lastIndex()) { node.announceLeadership(now, out); }"
                                        + " return; } node.becomeLeader(now, node.lastIndex() + 1, out);");
            case REMOVED_PEER_COUNTED ->
                sources.with(
                        "raft.node.SpeculativeMembershipProtocol",
                        "return node.members.contains(peer);",
                        "return node.members.contains(peer) || " + active + ";");
            case REMOVAL_COMMITTED_WHEN_APPENDED ->
                sources.with(
                        "raft.node.SpeculativeMembershipProtocol",
                        "boolean shrunk = PeerSetUpdater.apply(node, now, peer, true);",
                        "if (" + active
                                + ") { node.members.remove(peer); node.members.endChange(); node.persistPeers(out); }"
                                + " boolean shrunk = PeerSetUpdater.apply(node, now, peer, true);");
            case CONFLICTING_SUFFIX_KEPT ->
                sources.with(
                        "raft.node.LogConflictResolver",
                        "if (localTerm == message.prevTerm && localTerm != 0) {",
                        "if ((localTerm == message.prevTerm || " + active + ") && localTerm != 0) {");
            case TRUNCATION_BELOW_COMMIT ->
                sources.with(
                        "raft.node.LogConflictResolver",
                        "if (message.prevIndex < node.commit()) {",
                        "if (message.prevIndex < node.commit() && !" + active + ") {");
            case SNAPSHOT_APPLIED_AT_LOWER_INDEX ->
                sources.with(
                                "raft.node.CatchupHandler",
                                "if (startIndex < node.log.first()) {",
                                "if (" + active
                                        + " ? node.storage.snapshot() != null : startIndex < node.log.first()) {")
                        .with(
                                "raft.node.LogConflictResolver",
                                "if (message.prevIndex <= node.lastIndex()) {",
                                "if (message.prevIndex <= node.lastIndex() && !(" + active
                                        + " && SnapshotHandler.isSnapshotAndPeers(message.batch()))) {");
            case ELECTION_TIMER_NOT_RESET ->
                sources.with(
                        "raft.node.ElectionHandler",
                        "node.electionTimer.reset(now); return true;",
                        "if (!" + active + ") { node.electionTimer.reset(now); } return true;");
            case CATCHUP_NEVER_RESUMED ->
                sources.with(
                        "raft.state.CatchupState",
                        "return now - lastProgressAt > STALL_TIMEOUT;",
                        "return now - lastProgressAt > STALL_TIMEOUT && !" + active + ";");
        };
    }
}
