package wavetank.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import wavetank.core.consumer.ConsumerNode;
import wavetank.core.consumer.ConsumerState;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInspector;
import wavetank.core.server.env.ServerDisk;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.Numbers;

/** Formats the peers of one group as a table for a failure message. */
final class PeerTable {
    /** The cell for a value that does not exist or is not known. */
    private static final String NONE = "-";

    private final RunContext context;
    private final ClusterInspector inspector;
    private final GroupRef group;
    private final Optional<SimServer> leader;

    PeerTable(RunContext context, GroupRef group) {
        this.context = context;
        this.inspector = context.inspector();
        this.group = group;
        this.leader = inspector.committingLeader(group);
    }

    /** Returns how a sentence refers to the group, such as {@code stream ORDERS}. */
    static String name(GroupRef group) {
        if (group instanceof GroupRef.Meta) {
            return "the meta group";
        }
        return (group instanceof GroupRef.Stream ? "stream " : "consumer ") + group.text();
    }

    /** Returns whether a stream or consumer is known to be deleted, which requires a meta leader. */
    static boolean isDeleted(ClusterInspector inspector, GroupRef group) {
        if (inspector.committingLeader(new GroupRef.Meta()).isEmpty()) {
            return false;
        }
        if (group instanceof GroupRef.Consumer consumer) {
            return inspector.consumer(consumer.stream(), consumer.name()).isEmpty();
        }
        return group instanceof GroupRef.Stream stream
                && inspector.stream(stream.name()).isEmpty();
    }

    /** Appends a title line and the table. */
    void appendTo(StringBuilder out) {
        List<SimServer> peers = inspector.peers(group);
        out.append(title(peers)).append('\n');
        boolean hasClusters = context.cluster().servers().stream()
                        .map(SimServer::cluster)
                        .distinct()
                        .count()
                > 1;
        List<List<String>> rows = new ArrayList<>();
        rows.add(header());
        for (SimServer server : context.cluster().servers()) {
            if (peers.contains(server) || hasReplica(server) || (peers.isEmpty() && group instanceof GroupRef.Meta)) {
                List<String> row = new ArrayList<>(
                        List.of(server.name(), role(server), state(server, peers), term(server), lag(server, peers)));
                row.addAll(contents(server));
                List<String> location = new ArrayList<>(hasClusters ? List.of(server.cluster()) : List.of());
                location.addAll(server.spec().tags());
                row.add(String.join(", ", location));
                rows.add(row);
            }
        }
        if (rows.stream().skip(1).anyMatch(row -> !row.get(row.size() - 1).isEmpty())) {
            rows.get(0).add("location");
        }
        if (rows.size() > 1) {
            appendAligned(out, rows);
        }
    }

    private String title(List<SimServer> peers) {
        String name = group instanceof GroupRef.Meta ? "meta group" : name(group);
        String title = name.substring(0, 1).toUpperCase(Locale.ROOT) + name.substring(1);
        if (group instanceof GroupRef.Stream stream) {
            title += inspector.stream(stream.name())
                    .map(assignment -> " (R" + assignment.config().numReplicas() + ", "
                            + lowerCase(assignment.config().storage()) + " storage)")
                    .orElse("");
        }
        if (peers.isEmpty()) {
            return title + (isDeleted(inspector, group) ? ": does not exist" : ": no running server knows its peers");
        }
        return title + ": " + leader.map(server -> "leader " + server.name()).orElse("no leader can commit");
    }

    private List<String> header() {
        List<String> header = new ArrayList<>(List.of("server", "role", "state", "term", "lag"));
        if (group instanceof GroupRef.Stream) {
            header.addAll(List.of("messages", "sequences"));
        } else if (group instanceof GroupRef.Consumer) {
            header.addAll(List.of("delivered", "ack floor", "unacknowledged"));
        }
        return header;
    }

    private boolean hasReplica(SimServer server) {
        return files(server) != null || consumer(server) != null || inspector.view(server, group) != null;
    }

    private String role(SimServer server) {
        RaftView view = inspector.view(server, group);
        if (view != null) {
            return lowerCase(view.role());
        }
        return leader.equals(Optional.of(server)) ? "leader" : NONE;
    }

    private String state(SimServer server, List<SimServer> peers) {
        List<String> parts = new ArrayList<>();
        parts.add(
                switch (server.state()) {
                    case DOWN -> "stopped";
                    case POWER_OFF -> "powered off";
                    default -> lowerCase(server.state());
                });
        ServerInspector process = server.inspectorOrNull();
        if (process != null) {
            List<String> unreachable = peers.stream()
                    .filter(peer -> peer != server && peer.inspectorOrNull() != null)
                    .filter(peer -> !inspector.canCommunicate(server, peer))
                    .map(SimServer::name)
                    .toList();
            if (!unreachable.isEmpty()) {
                parts.add("cut off from " + String.join(" ", unreachable));
            }
            RaftView view = inspector.view(server, group);
            StreamNode replica = group instanceof GroupRef.Stream stream
                    ? process.stream(inspector.account(group), GroupRef.streamName(stream.name()))
                    : null;
            if (process.meta() == null) {
                parts.add("JetStream disabled");
            } else if (replica != null && replica.isHalted()) {
                parts.add("halted");
            } else if (view != null && view.isOutOfResources()) {
                parts.add("out of storage");
            } else if ((view != null && view.isCatchingUp()) || (replica != null && replica.isCatchingUp())) {
                parts.add("catching up");
            }
        }
        if (!peers.isEmpty() && !peers.contains(server)) {
            parts.add("not assigned");
        }
        return String.join(", ", parts);
    }

    private String term(SimServer server) {
        RaftView view = inspector.view(server, group);
        return view == null ? NONE : Long.toString(view.term());
    }

    private String lag(SimServer server, List<SimServer> peers) {
        RaftView view = leader.map(found -> inspector.view(found, group)).orElse(null);
        return view == null || !peers.contains(server) ? NONE : Numbers.formatGrouped(view.lag(server.index()));
    }

    /** Returns the cells that describe what the replica stores. A stream's files are read even on a stopped server. */
    private List<String> contents(SimServer server) {
        if (group instanceof GroupRef.Stream) {
            ServerDisk.StreamFiles files = files(server);
            if (files == null) {
                return List.of(NONE, NONE);
            }
            StreamStore store = files.store();
            return List.of(
                    Numbers.formatGrouped(store.messages()),
                    store.messages() == 0 ? NONE : FailureReport.range(store.firstSeq(), store.lastSeq()));
        }
        if (group instanceof GroupRef.Consumer) {
            ConsumerNode node = consumer(server);
            if (node == null) {
                return List.of(NONE, NONE, NONE);
            }
            ConsumerState state = node.state();
            return List.of(
                    Long.toString(state.deliveredStreamSeq()),
                    Long.toString(state.ackFloorStreamSeq()),
                    Numbers.formatGrouped(state.pending().size()));
        }
        return List.of();
    }

    private ServerDisk.@Nullable StreamFiles files(SimServer server) {
        return group instanceof GroupRef.Stream stream
                ? server.streamFiles(inspector.account(group), GroupRef.streamName(stream.name()))
                : null;
    }

    private @Nullable ConsumerNode consumer(SimServer server) {
        ServerInspector process = server.inspectorOrNull();
        return process != null && group instanceof GroupRef.Consumer consumer
                ? process.consumer(inspector.account(group), GroupRef.streamName(consumer.stream()), consumer.name())
                : null;
    }

    private static String lowerCase(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** Appends indented rows with left-aligned columns. */
    private static void appendAligned(StringBuilder out, List<List<String>> rows) {
        int[] widths = new int[rows.stream().mapToInt(List::size).max().orElse(0)];
        for (List<String> row : rows) {
            for (int column = 0; column < row.size(); column++) {
                widths[column] = Math.max(widths[column], row.get(column).length());
            }
        }
        for (List<String> row : rows) {
            StringBuilder line = new StringBuilder();
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                line.append("  ").append(cell).append(" ".repeat(widths[column] - cell.length()));
            }
            out.append(line.toString().stripTrailing()).append('\n');
        }
    }
}
