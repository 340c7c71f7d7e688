package wavetank.core.raft.node;

import java.util.List;
import java.util.Locale;
import wavetank.core.kernel.PeerSets;
import wavetank.core.raft.Message;
import wavetank.core.raft.Role;
import wavetank.core.raft.log.RaftLog;
import wavetank.core.raft.storage.RaftSnapshot;

/** Script commands that control tracing and print node state, logs, timers and snapshots. */
final class InspectionScriptCommands implements InteractionRunner.CommandSet {
    private final InteractionContext context;

    InspectionScriptCommands(InteractionContext context) {
        this.context = context;
    }

    @Override
    public boolean execute(String command, List<String> args) {
        switch (command) {
            case "trace" -> context.harness().tracing = args.get(0).equals("on");
            case "messages" -> traceMessages(args.get(0));
            case "show" -> show(args);
            case "log" -> printLog(context.harness().server(context.id(args.get(0))));
            case "timers" -> printTimers();
            case "snapshots" -> printSnapshots();
            case "report" -> printPeers(context.harness().node(context.id(args.get(0))));
            default -> {
                return false;
            }
        }
        return true;
    }

    /** {@code messages all|responses|votes|none} selects the messages that are traced when they are sent. */
    private void traceMessages(String filter) {
        context.harness().traceFilter = switch (filter) {
            case "all" -> message -> true;
            case "responses" -> message -> message.kind == Message.APPEND_RESPONSE;
            case "votes" -> message -> message.kind == Message.VOTE_REQUEST || message.kind == Message.VOTE_RESPONSE;
            case "none" -> message -> false;
            default -> throw new IllegalArgumentException(filter);
        };
    }

    /**
     * {@code show [n1 n2 ...]} prints the state of the given servers, or of all servers. In the output, {@code leader*}
     * marks a leader that has notified its state machine of its leadership, {@code log 1..3 of 2} means indexes 1 to 3
     * with a last term of 2, and {@code peers n1,n2 of 3} means two known peers with a cluster size of 3.
     */
    private void show(List<String> names) {
        long selected = names.isEmpty() ? -1 : context.peerSet(names);
        for (RaftHarness.Server server : context.harness().servers) {
            if ((selected & PeerSets.of(server.id)) == 0) {
                continue;
            }
            if (server.isUp()) {
                context.print(RaftHarness.name(server.id) + " " + formatState(server.runningNode(), server));
            } else if (!server.storage.needsBootstrap()) {
                context.print(RaftHarness.name(server.id) + " down");
            }
        }
    }

    private static String formatState(RaftNode node, RaftHarness.Server server) {
        String role = node.role().name().toLowerCase(Locale.ROOT) + (node.isLeader() ? "*" : "");
        String flags = (server.frozen ? " frozen" : "")
                + (node.isPaused() ? " paused" : "")
                + (node.isOverrun() ? " overrun" : "")
                + (node.isCatchingUp() ? " catching-up" : "")
                + (node.isObserver() ? " observer" : "");
        return String.format(
                "%-10s term %d vote %s follows %s  log %d..%d of %d  commit %d applied %d snapshot %d  peers %s of %d%s",
                role,
                node.term(),
                RaftHarness.name(node.votedFor()),
                RaftHarness.name(node.leader()),
                node.firstIndex(),
                node.lastIndex(),
                node.lastTerm(),
                node.commit(),
                node.applied(),
                node.snapshotIndex(),
                RaftTestFormat.serverNames(node.peers()),
                node.clusterSize(),
                flags);
    }

    private void printLog(RaftHarness.Server server) {
        RaftLog log = server.storage.log();
        for (long index = log.first(); index <= log.last(); index++) {
            context.print(index + " (" + log.termAt(index) + ") "
                    + RaftTestFormat.withServerNames(RaftTestFormat.entries(log.entriesAt(index))));
        }
    }

    /** Prints the time until each follower's or candidate's election timeout. */
    private void printTimers() {
        for (RaftHarness.Server server : context.harness().servers) {
            if (server.isUp() && server.runningNode().role() != Role.LEADER) {
                long remaining = server.runningNode().deadline() - context.harness().now;
                context.print(RaftHarness.name(server.id) + " campaigns in " + RaftHarness.seconds(remaining) + " s");
            }
        }
    }

    private void printSnapshots() {
        for (RaftHarness.Server server : context.harness().servers) {
            RaftSnapshot snapshot = server.storage.snapshot();
            if (snapshot != null) {
                context.print(RaftHarness.name(server.id) + " has a snapshot of index " + snapshot.index() + ", term "
                        + snapshot.term() + ", peers " + RaftTestFormat.serverNames(snapshot.peers()) + " of "
                        + snapshot.clusterSize());
            }
        }
    }

    /** {@code report n1} prints the status that n1 reports for each peer. */
    private void printPeers(RaftNode node) {
        long now = context.harness().now;
        for (long remaining = node.peers(); remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            long lastContact = node.lastContact(peer);
            context.print(RaftHarness.name(peer)
                    + (node.isPeerCurrent(peer, now) ? " current" : " outdated")
                    + (lastContact < 0
                            ? ", no contact"
                            : ", last contact " + RaftHarness.seconds(now - lastContact) + " s ago")
                    + ", lag " + node.lag(peer));
        }
    }
}
