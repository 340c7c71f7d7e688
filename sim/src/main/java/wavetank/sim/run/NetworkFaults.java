package wavetank.sim.run;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Purpose;
import wavetank.core.raft.Entry;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.Message;
import wavetank.sim.cluster.LinkFaults;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.Divisions.Pair;
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.FaultWords.Direction;
import wavetank.sim.scenario.FaultWords.MessageKind;
import wavetank.sim.scenario.FaultWords.PartitionMode;

/** Faults between servers: each begins at once and returns what takes it back. */
final class NetworkFaults {
    /** What a fault of this kind is called; {@code heal} is about these. */
    static final List<String> KINDS = List.of("partition", "isolate", "cut gateway", "slow", "clog", "swizzle", "drop");

    static final List<MessageKind> OF_RAFT = List.copyOf(EnumSet.range(MessageKind.VOTE_REQUEST, MessageKind.SNAPSHOT));

    /** Messages that never arrive; equal to itself only. */
    private static final class Dropping {
        final Set<MessageKind> kinds;

        /** By sender: who would get them, as a set of bits. */
        final long[] links = new long[SimCluster.MAX_SERVERS];

        final double probability;

        Dropping(Set<MessageKind> kinds, List<Pair> links, double probability) {
            this.kinds = kinds;
            this.probability = probability;
            links.forEach(p -> this.links[p.from().index()] |= 1L << p.to().index());
        }

        boolean isAbout(MessageKind kind, int sender, int receiver) {
            return kinds.contains(kind) && (links[sender] & (1L << receiver)) != 0;
        }
    }

    private final Scene scene;
    private final SimCluster cluster;
    private final LinkFaults links;
    private final Chooser chooser;
    private final Divisions divisions;
    private final SlowLinks slowLinks;
    private final List<Dropping> droppings = new ArrayList<>();

    /** Messages of which it was drawn whether they are dropped. */
    private long drawn;

    NetworkFaults(Scene scene, Chooser chooser) {
        this.scene = scene;
        this.cluster = scene.cluster();
        this.links = cluster.linkFaults();
        this.chooser = chooser;
        this.divisions = new Divisions(scene, chooser);
        this.slowLinks = new SlowLinks(cluster);
    }

    /** Whether this version can do that. */
    static boolean canDo(Action action) {
        return action instanceof Action.Partition
                || action instanceof Action.Isolate
                || action instanceof Action.CutGateway
                || action instanceof Action.Slow
                || action instanceof Action.Clog
                || action instanceof Action.Swizzle
                || action instanceof Action.Drop;
    }

    /** The links that an action is about, chosen now where it leaves that open; none unless it is a fault of the network. */
    List<Pair> links(Action action, List<SimServer> servers) {
        if (action instanceof Action.Partition partition) {
            return divisions.pairs(partition);
        }
        if (action instanceof Action.Isolate isolate) {
            return Divisions.between(servers, others(servers), isolate.direction());
        }
        if (action instanceof Action.CutGateway gateway) {
            return Divisions.between(inCluster(gateway.from()), inCluster(gateway.to()), gateway.direction());
        }
        if (action instanceof Action.Slow slow) {
            return divisions.pairs(slow.links());
        }
        if (action instanceof Action.Drop drop) {
            return Divisions.between(chooser.choose(drop.from()), chooser.choose(drop.to()), Direction.FROM);
        }
        return action instanceof Action.Clog || action instanceof Action.Swizzle ? divisions.allOf(servers) : List.of();
    }

    /** {@code links}: what {@link #links} gave. */
    Runnable apply(Action action, List<SimServer> servers, List<Pair> links) {
        if (action instanceof Action.Partition partition) {
            return cut(links, partition.mode());
        }
        if (action instanceof Action.Isolate isolate) {
            Runnable heal = cut(links, isolate.mode());
            return isolate.keepClients() ? heal : both(heal, cutClients(servers, isolate));
        }
        if (action instanceof Action.CutGateway) {
            return cut(links, PartitionMode.BLACKHOLE);
        }
        if (action instanceof Action.Slow slow) {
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

    private List<SimServer> others(List<SimServer> servers) {
        return cluster.servers().stream().filter(s -> !servers.contains(s)).toList();
    }

    private List<SimServer> inCluster(String name) {
        return cluster.servers().stream().filter(s -> s.cluster().equals(name)).toList();
    }

    private Runnable cut(List<Pair> pairs, PartitionMode mode) {
        pairs.forEach(p -> links.cut(p.from(), p.to()));
        if (mode == PartitionMode.RESET) {
            pairs.forEach(p -> links.reset(p.from(), p.to()));
        }
        return healing(pairs);
    }

    private Runnable healing(List<Pair> pairs) {
        return () -> pairs.forEach(p -> links.heal(p.from(), p.to()));
    }

    private static Runnable both(Runnable one, Runnable other) {
        return () -> {
            one.run();
            other.run();
        };
    }

    private Runnable cutClients(List<SimServer> servers, Action.Isolate isolate) {
        List<Boolean> ways =
                switch (isolate.direction()) {
                    case BOTH -> List.of(true, false);
                    case TO -> List.of(true);
                    case FROM -> List.of(false);
                };
        for (SimServer server : servers) {
            ways.forEach(toServer -> links.cutClients(server, toServer));
            if (isolate.mode() == PartitionMode.RESET) {
                links.resetClients(server);
            }
        }
        return () -> servers.forEach(server -> ways.forEach(toServer -> links.healClients(server, toServer)));
    }

    private Runnable clog(List<Pair> pairs) {
        pairs.forEach(p -> links.clog(p.from(), p.to()));
        return healing(pairs);
    }

    private Runnable swizzle(List<SimServer> servers, long over) {
        List<Runnable> ends = new ArrayList<>();
        boolean[] isOver = {false};
        for (SimServer server : servers) {
            long from = cluster.now() + scene.choiceMicros(over);
            long to = cluster.now() + over + scene.choiceMicros(over);
            cluster.loop().at(from, () -> {
                if (!isOver[0]) {
                    Runnable end = clog(divisions.allOf(List.of(server)));
                    ends.add(end);
                    cluster.loop().at(to, () -> endOnce(ends, end));
                }
            });
        }
        return () -> {
            isOver[0] = true;
            List.copyOf(ends).forEach(end -> endOnce(ends, end));
        };
    }

    private static void endOnce(List<Runnable> ends, Runnable end) {
        if (ends.remove(end)) {
            end.run();
        }
    }

    private Runnable drop(Action.Drop drop, List<Pair> pairs) {
        Set<MessageKind> kinds = EnumSet.copyOf(drop.messages());
        Dropping dropping = new Dropping(kinds, pairs, drop.probability());
        droppings.add(dropping);
        links.lose((now, message) -> isDropped(kind(message), message.from, message.to));
        links.losePlain((kind, from, to) -> isDropped(MessageKind.valueOf(kind.name()), from, to));
        List<LostPings> pings = pings(dropping);
        pings.forEach(LostPings::begin);
        return () -> {
            pings.forEach(LostPings::end);
            droppings.remove(dropping);
            if (droppings.isEmpty()) {
                links.lose(null);
                links.losePlain(null);
            }
        };
    }

    /** The pairs of servers of which the first pings in danger, or the second answers. */
    private List<LostPings> pings(Dropping dropping) {
        List<LostPings> pings = new ArrayList<>();
        for (SimServer from : cluster.servers()) {
            for (SimServer to : others(List.of(from))) {
                if (dropping.isAbout(MessageKind.PING, from.index(), to.index())
                        || dropping.isAbout(MessageKind.PONG, to.index(), from.index())) {
                    pings.add(new LostPings(
                            cluster,
                            from,
                            to,
                            () -> isDropped(MessageKind.PING, from.index(), to.index())
                                    || isDropped(MessageKind.PONG, to.index(), from.index())));
                }
            }
        }
        return pings;
    }

    private boolean isDropped(MessageKind kind, int from, int to) {
        for (Dropping each : droppings) {
            if (each.isAbout(kind, from, to)
                    && cluster.random().unit(Purpose.LOSS, -1, drawn++, 0) < each.probability) {
                return true;
            }
        }
        return false;
    }

    private static MessageKind kind(Message m) {
        return switch (m.kind) {
            case Message.VOTE_REQUEST -> MessageKind.VOTE_REQUEST;
            case Message.VOTE_RESPONSE -> MessageKind.VOTE_RESPONSE;
            case Message.APPEND_RESPONSE -> MessageKind.APPEND_RESPONSE;
            case Message.APPEND_ENTRY -> first(m) == null ? MessageKind.HEARTBEAT : MessageKind.APPEND_ENTRIES;
            case Message.CATCHUP_ENTRY ->
                first(m) instanceof Entry.Snapshot ? MessageKind.SNAPSHOT : MessageKind.CATCHUP;
            default -> MessageKind.PROPOSAL;
        };
    }

    private static @Nullable Entry first(Message m) {
        EntryBatch entries = m.entries;
        return entries == null || entries.entryCount() == 0 ? null : entries.entry(0);
    }
}
