package wavetank.sim.harness.fault;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.Message;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.sim.cluster.LinkFaults;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.harness.fault.PartitionResolver.DirectedLink;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.MessageKind;
import wavetank.sim.model.FaultOptions.PartitionMode;

/**
 * Injects network faults: partitions, isolation, slow links, clogged links (which hold messages until the fault ends)
 * and dropped messages.
 */
final class NetworkFaultInjector {
    /** The fault kinds that {@code heal} applies to. */
    static final List<String> KINDS = List.of("partition", "isolate", "cut gateway", "slow", "clog", "swizzle", "drop");

    /** The messages that one {@code drop} fault discards. Compared by identity. */
    private static final class DropRule {
        final Set<MessageKind> kinds;

        /** Bit mask of the affected receivers, indexed by sender. */
        final long[] receiverMasks = new long[SimCluster.MAX_SERVERS];

        final double probability;

        DropRule(Set<MessageKind> kinds, List<DirectedLink> receiverMasks, double probability) {
            this.kinds = kinds;
            this.probability = probability;
            receiverMasks.forEach(p -> this.receiverMasks[p.from().index()] |= 1L << p.to().index());
        }

        boolean matches(MessageKind kind, int sender, int receiver) {
            return kinds.contains(kind) && (receiverMasks[sender] & (1L << receiver)) != 0;
        }
    }

    private final RunContext context;
    private final SimCluster cluster;
    private final LinkFaults links;
    private final SelectorResolver selectors;
    private final PartitionResolver partitions;
    private final SlowLinkInjector slowLinks;
    private final List<DropRule> dropRules = new ArrayList<>();

    /** Number of random values drawn so far to decide whether to drop a message. */
    private long dropDrawCount;

    NetworkFaultInjector(RunContext context, SelectorResolver selectors) {
        this.context = context;
        this.cluster = context.cluster();
        this.links = cluster.linkFaults();
        this.selectors = selectors;
        this.partitions = new PartitionResolver(context, selectors);
        this.slowLinks = new SlowLinkInjector(cluster);
    }

    /** Returns whether the action is a network fault. */
    static boolean supports(Action action) {
        return action instanceof Action.Partition
                || action instanceof Action.Isolate
                || action instanceof Action.CutGateway
                || action instanceof Action.SlowLinks
                || action instanceof Action.Clog
                || action instanceof Action.Swizzle
                || action instanceof Action.Drop;
    }

    /**
     * Returns the links that the action affects, making any random choices now. The list is empty for other kinds of
     * action.
     */
    List<DirectedLink> resolveLinks(Action action, List<SimServer> servers) {
        if (action instanceof Action.Partition partition) {
            return partitions.resolveLinks(partition);
        }
        if (action instanceof Action.Isolate isolate) {
            return PartitionResolver.linksBetween(servers, otherServers(servers), isolate.direction());
        }
        if (action instanceof Action.CutGateway gateway) {
            return PartitionResolver.linksBetween(
                    inCluster(gateway.from()), inCluster(gateway.to()), gateway.direction());
        }
        if (action instanceof Action.SlowLinks slow) {
            return partitions.resolveLinks(slow.links());
        }
        if (action instanceof Action.Drop drop) {
            return PartitionResolver.linksBetween(
                    selectors.resolve(drop.from()), selectors.resolve(drop.to()), Direction.FROM);
        }
        return action instanceof Action.Clog || action instanceof Action.Swizzle
                ? partitions.linksToOrFrom(servers)
                : List.of();
    }

    /**
     * Injects the fault and returns the action that undoes it.
     *
     * @param links the result of {@link #resolveLinks}
     */
    Runnable apply(Action action, List<SimServer> servers, List<DirectedLink> links) {
        if (action instanceof Action.Partition partition) {
            return cut(links, partition.mode());
        }
        if (action instanceof Action.Isolate isolate) {
            Runnable heal = cut(links, isolate.mode());
            return isolate.keepClients() ? heal : runBoth(heal, cutClients(servers, isolate));
        }
        if (action instanceof Action.CutGateway) {
            return cut(links, PartitionMode.BLACKHOLE);
        }
        if (action instanceof Action.SlowLinks slow) {
            return slowLinks.slow(links, slow);
        }
        if (action instanceof Action.Clog) {
            return clog(links);
        }
        if (action instanceof Action.Swizzle swizzle) {
            return swizzle(servers, swizzle.overMicros());
        }
        return drop((Action.Drop) action, links);
    }

    private List<SimServer> otherServers(List<SimServer> servers) {
        return cluster.servers().stream().filter(s -> !servers.contains(s)).toList();
    }

    private List<SimServer> inCluster(String name) {
        return cluster.servers().stream().filter(s -> s.cluster().equals(name)).toList();
    }

    private Runnable cut(List<DirectedLink> directedLinks, PartitionMode mode) {
        directedLinks.forEach(p -> links.cut(p.from(), p.to()));
        if (mode == PartitionMode.RESET) {
            directedLinks.forEach(p -> links.reset(p.from(), p.to()));
        }
        return healAction(directedLinks);
    }

    private Runnable healAction(List<DirectedLink> directedLinks) {
        return () -> directedLinks.forEach(p -> links.heal(p.from(), p.to()));
    }

    private static Runnable runBoth(Runnable one, Runnable other) {
        return () -> {
            one.run();
            other.run();
        };
    }

    private Runnable cutClients(List<SimServer> servers, Action.Isolate isolate) {
        List<Boolean> directions =
                switch (isolate.direction()) {
                    case BOTH -> List.of(true, false);
                    case TO -> List.of(true);
                    case FROM -> List.of(false);
                };
        for (SimServer server : servers) {
            directions.forEach(toServer -> links.cutClients(server, toServer));
            if (isolate.mode() == PartitionMode.RESET) {
                links.resetClients(server);
            }
        }
        return () -> servers.forEach(server -> directions.forEach(toServer -> links.healClients(server, toServer)));
    }

    /** Delays all messages on the links, without dropping any, until the returned action runs. */
    private Runnable clog(List<DirectedLink> directedLinks) {
        directedLinks.forEach(p -> links.clog(p.from(), p.to()));
        return healAction(directedLinks);
    }

    /**
     * Holds the messages on each server's links from a random time within the first {@code windowMicros} until a random
     * time within the next {@code windowMicros}. FoundationDB calls this swizzle-clogging. Returns the action that
     * undoes it.
     */
    private Runnable swizzle(List<SimServer> servers, long windowMicros) {
        List<Runnable> undoActions = new ArrayList<>();
        boolean[] ended = {false};
        for (SimServer server : servers) {
            long clogAt = cluster.now() + context.nextRandomMicros(windowMicros);
            long healAt = cluster.now() + windowMicros + context.nextRandomMicros(windowMicros);
            cluster.loop().at(clogAt, () -> {
                if (!ended[0]) {
                    Runnable undo = clog(partitions.linksToOrFrom(List.of(server)));
                    undoActions.add(undo);
                    cluster.loop().at(healAt, () -> undoOnce(undoActions, undo));
                }
            });
        }
        return () -> {
            ended[0] = true;
            List.copyOf(undoActions).forEach(undo -> undoOnce(undoActions, undo));
        };
    }

    private static void undoOnce(List<Runnable> undoActions, Runnable undo) {
        if (undoActions.remove(undo)) {
            undo.run();
        }
    }

    private Runnable drop(Action.Drop drop, List<DirectedLink> directedLinks) {
        Set<MessageKind> kinds = EnumSet.copyOf(drop.messages());
        DropRule rule = new DropRule(kinds, directedLinks, drop.probability());
        dropRules.add(rule);
        links.setRaftMessageFilter((now, message) -> isDropped(kindOf(message), message.from, message.to));
        links.setServiceMessageFilter((kind, from, to) -> isDropped(MessageKind.valueOf(kind.name()), from, to));
        List<PingLossMonitor> pingMonitors = createPingMonitors(rule);
        pingMonitors.forEach(PingLossMonitor::scheduleNextPing);
        return () -> {
            pingMonitors.forEach(PingLossMonitor::stop);
            dropRules.remove(rule);
            if (dropRules.isEmpty()) {
                links.setRaftMessageFilter(null);
                links.setServiceMessageFilter(null);
            }
        };
    }

    /** Creates a monitor for each link whose pings or pongs the rule drops. */
    private List<PingLossMonitor> createPingMonitors(DropRule rule) {
        List<PingLossMonitor> pingMonitors = new ArrayList<>();
        for (SimServer from : cluster.servers()) {
            for (SimServer to : otherServers(List.of(from))) {
                if (rule.matches(MessageKind.PING, from.index(), to.index())
                        || rule.matches(MessageKind.PONG, to.index(), from.index())) {
                    pingMonitors.add(new PingLossMonitor(
                            cluster,
                            from,
                            to,
                            () -> isDropped(MessageKind.PING, from.index(), to.index())
                                    || isDropped(MessageKind.PONG, to.index(), from.index())));
                }
            }
        }
        return pingMonitors;
    }

    private boolean isDropped(MessageKind kind, int from, int to) {
        for (DropRule rule : dropRules) {
            if (rule.matches(kind, from, to)
                    && cluster.random().uniformDouble(RandomStream.LOSS, -1, dropDrawCount++, 0) < rule.probability) {
                return true;
            }
        }
        return false;
    }

    private static MessageKind kindOf(Message message) {
        return switch (message.kind) {
            case Message.VOTE_REQUEST -> MessageKind.VOTE_REQUEST;
            case Message.VOTE_RESPONSE -> MessageKind.VOTE_RESPONSE;
            case Message.APPEND_RESPONSE -> MessageKind.APPEND_RESPONSE;
            case Message.APPEND_ENTRY ->
                firstEntry(message) == null ? MessageKind.HEARTBEAT : MessageKind.APPEND_ENTRIES;
            case Message.CATCHUP_ENTRY ->
                firstEntry(message) instanceof Entry.Snapshot ? MessageKind.SNAPSHOT : MessageKind.CATCHUP;
            default -> MessageKind.PROPOSAL;
        };
    }

    private static @Nullable Entry firstEntry(Message message) {
        EntryBatch entries = message.entries;
        return entries == null || entries.entryCount() == 0 ? null : entries.entry(0);
    }
}
