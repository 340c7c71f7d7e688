package wavetank.sim.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.sim.check.SeedSearch.FaultMix;

/**
 * Tests that the Raft checker detects bugs. Each mutant must violate its invariant within a given number of seeds, and
 * the unmodified code must pass the same seeds.
 */
@Tag("slow")
class MutantsTest {
    record Case(String name, Invariant invariant, FaultMix faultMix, long maxSeeds, Mutant mutant) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Case> mutants() {
        return Stream.of(
                new Case(
                        "vote not persisted before the response",
                        Invariant.S1,
                        FaultMix.COMPETING_CANDIDATES,
                        200,
                        new Mutant()
                                .with(
                                        "raft.node.RaftState",
                                        "vote = (byte) candidate; return persistVote(out);",
                                        "vote = (byte) candidate; return candidate != self || persistVote(out);")),
                new Case(
                        "stale-term entry committed by counting",
                        Invariant.S4,
                        FaultMix.LEADER_FAILURES,
                        2_000,
                        new Mutant()
                                .with(
                                        "raft.node.LeaderHandler",
                                        "ack.term != node.term() || !node.protocol",
                                        "!node.protocol")
                                .with(
                                        "raft.node.LeaderHandler",
                                        "node.lastIndex() + 1, out); Replicator.appendPeerState(node, now, out);",
                                        "node.lastIndex(), out); Replicator.sendHeartbeat(node, now, out);"
                                                + " if (node.processed() >= node.lastIndex()) { node.announceLeadership(now, out); }")),
                new Case(
                        "leader counts a removed peer",
                        Invariant.S6,
                        FaultMix.MEMBERSHIP_CHANGES,
                        500,
                        new Mutant()
                                .with(
                                        "raft.node.SpeculativeMembershipProtocol",
                                        "return node.members.contains(peer);",
                                        "return true;")),
                new Case(
                        "removal of a peer counts as committed when it is appended",
                        Invariant.S9,
                        FaultMix.MEMBERSHIP_CHANGES,
                        200,
                        new Mutant()
                                .with(
                                        "raft.node.SpeculativeMembershipProtocol",
                                        "boolean shrunk = PeerSetUpdater.apply(node, now, peer, true);",
                                        "node.members.remove(peer); node.members.endChange(); node.persistPeers(out);"
                                                + " boolean shrunk = PeerSetUpdater.apply(node, now, peer, true);")),
                new Case(
                        "follower keeps a conflicting suffix",
                        Invariant.S2,
                        FaultMix.PROCESS_AND_LINK,
                        200,
                        new Mutant()
                                .with(
                                        "raft.node.LogConflictResolver",
                                        "if (localTerm == message.prevTerm && localTerm != 0) {",
                                        "if (localTerm != 0) {")),
                new Case(
                        "truncation below commit",
                        Invariant.S5,
                        FaultMix.REORDERING,
                        500,
                        new Mutant()
                                .with(
                                        "raft.node.LogConflictResolver",
                                        "if (message.prevIndex < node.commit()) {",
                                        "if (message.prevIndex < 0) {")),
                new Case(
                        "snapshot applied at a lower index",
                        Invariant.S5,
                        FaultMix.PROCESS_AND_LINK,
                        500,
                        new Mutant()
                                .with(
                                        "raft.node.CatchupHandler",
                                        "if (startIndex < node.log.first()) {",
                                        "if (node.storage.snapshot() != null) {")
                                .with(
                                        "raft.node.LogConflictResolver",
                                        "if (message.prevIndex <= node.lastIndex()) {",
                                        "if (message.prevIndex <= node.lastIndex()"
                                                + " && !SnapshotHandler.isSnapshotAndPeers(message.batch())) {")),
                new Case(
                        "election timer not reset on a granted vote",
                        Invariant.L1,
                        FaultMix.HIGH_LATENCY,
                        500,
                        new Mutant()
                                .with(
                                        "raft.node.ElectionHandler",
                                        "node.electionTimer.reset(now); return true;",
                                        "return true;")),
                new Case(
                        "catch-up never resumes after an abort",
                        Invariant.L2,
                        FaultMix.PROCESS_AND_LINK,
                        500,
                        new Mutant()
                                .with(
                                        "raft.state.CatchupState",
                                        "return now - lastProgressAt > STALL_TIMEOUT;",
                                        "return false;")));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void invariantDetectsMutant(Case testCase) throws ReflectiveOperationException {
        Method firstSeed = testCase.mutant()
                .loader()
                .loadClass(SeedSearch.class.getName())
                .getMethod("firstSeed", String.class, String.class, long.class);
        long seed = (long) firstSeed.invoke(
                null, testCase.invariant().name(), testCase.faultMix().name(), testCase.maxSeeds());
        System.out.println(testCase + ": " + testCase.invariant() + " with seed " + seed);
        assertThat(seed).isNotNegative();
        assertThat(SeedSearch.firstSeed(
                        testCase.invariant().name(), testCase.faultMix().name(), seed + 1))
                .isNegative();
    }
}
