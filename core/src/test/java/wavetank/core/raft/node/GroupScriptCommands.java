package wavetank.core.raft.node;

import java.util.List;
import java.util.function.Consumer;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.MembershipResult;
import wavetank.core.raft.RaftEffects;
import wavetank.core.raft.RaftTimings;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.log.EntryBatch;

/**
 * Script commands for the group's lifecycle, time, proposals, leadership, membership and applying. The less obvious
 * ones are:
 * <ul>
 *   <li>{@code freeze} and {@code thaw} suspend and resume a server's process.
 *   <li>{@code pause} and {@code resume} call {@link RaftNode#pauseApply} and {@link RaftNode#resumeApply}.
 *   <li>{@code hold} and {@code release} block and unblock the state machine; {@code applyto n1 5} limits it to
 *       index 5.
 *   <li>{@code campaign} starts an election after 50 ms, and {@code campaignsoon} after 100 to 800 ms.
 * </ul>
 */
final class GroupScriptCommands implements InteractionRunner.CommandSet {
    private final InteractionContext context;

    GroupScriptCommands(InteractionContext context) {
        this.context = context;
    }

    @Override
    public boolean execute(String command, List<String> args) {
        switch (command) {
            case "group" -> createGroup(args);
            case "elected" -> elect(context.id(args.get(0)));
            case "start" -> forEachServer(args, harness()::start);
            case "recovering" -> harness().recovering = args.get(0).equals("on");
            case "kill" -> forEachServer(args, harness()::kill);
            case "freeze" -> forEachServer(args, harness()::freeze);
            case "thaw" -> forEachServer(args, harness()::thaw);
            case "run" -> harness().run(InteractionContext.parseDuration(args.get(0)));
            case "until" -> runUntilLeader(args);
            default -> {
                return executeRaftCommand(command, args);
            }
        }
        return true;
    }

    private boolean executeRaftCommand(String command, List<String> args) {
        switch (command) {
            case "propose" ->
                harness()
                        .propose(
                                context.id(args.get(0)),
                                args.subList(1, args.size()).toArray(new String[0]));
            case "batch" -> proposeBatch(args);
            case "load" -> generateLoad(args);
            case "stepdown" -> stepDown(args);
            case "campaign" -> forEachServer(args, id -> call(id, node -> node.campaignImmediately(harness().now)));
            case "campaignsoon" -> forEachServer(args, id -> call(id, node -> node.campaign(harness().now)));
            case "observer" -> forEachServer(args, id -> call(id, node -> node.setObserver(harness().now, true)));
            case "add" -> changeMembership(args, true);
            case "remove" -> changeMembership(args, false);
            case "peers" -> setKnownPeers(args);
            default -> {
                return executeApplyCommand(command, args);
            }
        }
        return true;
    }

    private boolean executeApplyCommand(String command, List<String> args) {
        switch (command) {
            case "hold" -> forEachServer(args, id -> harness().holdApplies(id, true));
            case "release" -> forEachServer(args, id -> harness().holdApplies(id, false));
            case "applyto" -> harness().applyUpTo(context.id(args.get(0)), Long.parseLong(args.get(1)));
            case "pause" -> forEachServer(args, id -> call(id, node -> node.pauseApply(harness().now, sink(id))));
            case "resume" -> forEachServer(args, id -> call(id, node -> node.resumeApply(harness().now, sink(id))));
            case "replay" -> forEachServer(args, this::replaySnapshot);
            case "snapshot" -> forEachServer(args, this::snapshot);
            default -> {
                return false;
            }
        }
        return true;
    }

    private RaftHarness harness() {
        return context.harness();
    }

    private RaftEffects sink(int id) {
        return harness().sink(id);
    }

    private void call(int id, Consumer<RaftNode> action) {
        harness().call(id, action);
    }

    private void forEachServer(List<String> names, Consumer<Integer> action) {
        context.ids(names).forEach(action);
    }

    // ---- lifecycle and time

    /**
     * {@code group 3 [seed=1] [size=3] [spares=0] [fsync=700] [meta] [fresh] [scaleup]} creates a group of three
     * members. {@code size} is the cluster size, {@code spares} the number of additional servers that can be added
     * later, and {@code fsync} the duration of an fsync in µs. With {@code meta}, each member initially knows only
     * itself, as in the JetStream meta group. With {@code fresh}, the members start as newly created nodes, so an empty
     * log is not treated as possible data loss. With {@code scaleup}, members are observers until they have data.
     */
    private void createGroup(List<String> args) {
        int members = Integer.parseInt(args.get(0));
        RaftHarness group = new RaftHarness(
                InteractionContext.numberOption(args, "seed", 1),
                members,
                (int) InteractionContext.numberOption(args, "size", members),
                !args.contains("meta"),
                (int) InteractionContext.numberOption(args, "spares", 0),
                RaftTimings.PRODUCTION);
        group.fsyncDuration = InteractionContext.numberOption(args, "fsync", 0);
        group.recovering = !args.contains("fresh");
        group.scaleUp = args.contains("scaleup");
        group.tracing = true;
        context.setHarness(group);
    }

    /** {@code elected n1} starts all servers, elects n1 and runs until the group is idle. */
    private void elect(int id) {
        RaftHarness group = harness();
        group.tracing = false;
        group.startAll();
        call(id, node -> node.campaignImmediately(group.now));
        group.run(2 * Micros.SECOND);
        group.tracing = true;
        context.print(RaftHarness.name(context.leader()) + " leads in term "
                + group.node(context.leader()).term());
    }

    /**
     * Runs until any server leads ({@code until leader 20s}) or a given one does ({@code until n2 leads 20s}), for at
     * most the given time.
     */
    private void runUntilLeader(List<String> args) {
        RaftHarness group = harness();
        long start = group.now;
        long limit = start + InteractionContext.parseDuration(args.get(args.size() - 1));
        int expected = args.get(0).equals("leader") ? RaftView.NO_PEER : context.id(args.get(0));
        boolean found = group.runUntil(
                limit,
                () -> expected == RaftView.NO_PEER
                        ? group.leader() != RaftView.NO_PEER
                        : group.server(expected).isUp() && group.node(expected).isLeader());
        context.printTrace();
        String description =
                RaftHarness.name(group.leader()) + " leads after " + RaftHarness.seconds(group.now - start);
        context.print(found ? description + " s" : "no leader");
    }

    // ---- proposals and leadership

    /** {@code batch n1 remove:n3 x} makes leader n1 append those entries as one batch. */
    private void proposeBatch(List<String> args) {
        int id = context.id(args.get(0));
        EntryBatch entries = MessageSyntax.parseEntries(args.subList(1, args.size()));
        call(id, node -> node.proposeBatch(harness().now, node.term(), entries, sink(id)));
    }

    /** {@code load n1 100 1024 20ms} proposes 100 operations of 1024 bytes, 20 ms apart. */
    private void generateLoad(List<String> args) {
        int id = context.id(args.get(0));
        int size = Integer.parseInt(args.get(2));
        long interval = InteractionContext.parseDuration(args.get(3));
        for (int i = 0; i < Integer.parseInt(args.get(1)); i++) {
            call(id, node -> node.forward(harness().now, new TestOperation("x", size), sink(id)));
            harness().run(interval);
        }
    }

    private void stepDown(List<String> args) {
        int leader = context.leader();
        int preferred = args.isEmpty() ? RaftView.NO_PEER : context.id(args.get(0));
        call(leader, node -> node.stepDown(harness().now, preferred, -1L, sink(leader)));
    }

    // ---- membership

    /** {@code add n4} and {@code remove n2} propose on the leader; {@code remove n2 at n1} proposes on n1. */
    private void changeMembership(List<String> args, boolean isAddition) {
        int peer = context.id(args.get(0));
        int proposer = args.size() > 2 ? context.id(args.get(2)) : context.leader();
        if (isAddition) {
            harness().join(peer, harness().node(proposer).peers() | PeerSets.of(peer));
        }
        call(proposer, node -> {
            MembershipResult result = isAddition
                    ? node.proposeAddPeer(harness().now, peer, sink(proposer))
                    : node.proposeRemovePeer(harness().now, peer, sink(proposer));
            context.print(result + (result.error().isEmpty() ? "" : ": " + result.error()));
        });
    }

    /**
     * {@code peers n1 n2} sets the peer set of each listed server to the listed servers. If one of them is the leader,
     * it also replicates the new peer set.
     */
    private void setKnownPeers(List<String> args) {
        long peerSet = context.peerSet(args);
        for (int id : context.ids(args)) {
            if (harness().node(id).role() == Role.LEADER) {
                call(id, node -> node.proposeKnownPeers(harness().now, peerSet, sink(id)));
            } else {
                call(id, node -> node.updateKnownPeers(harness().now, peerSet, sink(id)));
            }
        }
    }

    // ---- snapshots

    private void snapshot(int id) {
        call(
                id,
                node -> context.print(RaftHarness.name(id) + " snapshot: "
                        + node.snapshot(
                                harness().now, harness().server(id).chain.state(), false, sink(id))));
    }

    /** Pauses applying on the node and makes its state machine restore the node's snapshot. */
    private void replaySnapshot(int id) {
        call(id, node -> node.drainAndReplaySnapshot(harness().now, sink(id)));
    }
}
