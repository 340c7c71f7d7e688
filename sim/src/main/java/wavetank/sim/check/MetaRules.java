package wavetank.sim.check;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiTime;
import wavetank.core.api.Headers;
import wavetank.core.api.Payload;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.MetaSnapshot;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.Entry;
import wavetank.core.raft.EntryBatch;
import wavetank.core.raft.Operation;
import wavetank.core.raft.RaftDriver;
import wavetank.core.raft.RaftView;
import wavetank.core.server.ServerInsight;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.GroupFaults;
import wavetank.sim.cluster.SimClient;
import wavetank.sim.cluster.SimCluster;

/** What holds of assignments (rows M1, M3 and M5 of the fault model, and D4 for whole streams). */
final class MetaRules implements ClusterObserver {
    /** What a server had when it had applied an index. */
    private record Known(int server, MetaSnapshot state) {}

    static final String GROUP = GroupFaults.META;

    private static final String DELETE = "$JS.API.STREAM.DELETE.";
    private static final String ACCOUNT_PURGE = "$JS.API.ACCOUNT.PURGE.";

    /** States that are kept for others to be compared with. */
    private static final int KEPT = 64;

    /** Streams of which two times as many are compared at every other index only. */
    private static final int COMPARED_EACH_TIME = 16;

    /** A stream that a member could not create is taken back for so long (NATS {@code processStreamAssignmentResults}). */
    private static final Duration TAKEN_BACK = Duration.ofSeconds(10);

    private final Replicas replicas;
    private final Placements placements;
    private final AssetFindings findings;
    private final TreeMap<Long, Known> states = new TreeMap<>();

    /** By server: up to where its state has been looked at. */
    private final long[] looked;

    /** What the log says so far, each index counted once. */
    private MetaState told = new MetaState();

    private long followed;

    /** Streams whose deletion somebody has asked for: by account and name; by account. */
    private final Set<String> unwanted = new HashSet<>();

    /** Streams that have been deleted: account, name and time of creation. */
    private final Set<String> ended = new HashSet<>();

    MetaRules(Replicas replicas, Placements placements, AssetFindings findings) {
        this.replicas = replicas;
        this.placements = placements;
        this.findings = findings;
        this.looked = new long[SimCluster.MAX_SERVERS];
    }

    @Override
    public void asked(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        if (subject.startsWith(DELETE)) {
            unwanted.add(client.account() + " > " + subject.substring(DELETE.length()));
        } else if (subject.startsWith(ACCOUNT_PURGE)) {
            unwanted.add(subject.substring(ACCOUNT_PURGE.length()));
        }
    }

    // ---- the log

    @Override
    public void applying(long now, String group, RaftView view, long index, EntryBatch entries, RaftDriver driver) {
        if (!group.equals(GROUP) || index <= followed) {
            return;
        }
        boolean gap = index > followed + 1;
        followed = index;
        if (gap) {
            told = copyOf(view.self());
        }
        for (int i = 0; i < entries.entryCount(); i++) {
            if (entries.entry(i) instanceof Operation operation) {
                tell((MetaEntry) operation, view.self());
            } else if (entries.entry(i) instanceof Entry.RemovePeer remove) {
                placements.removed(remove.peer(), true);
            } else if (entries.entry(i) instanceof Entry.AddPeer add) {
                placements.removed(add.peer(), false);
            }
        }
    }

    private MetaState copyOf(int server) {
        MetaState copy = new MetaState();
        ServerInsight insight = replicas.insight(server);
        if (insight != null) {
            insight.assignments().streams().forEach(copy::put);
        }
        return copy;
    }

    private void tell(MetaEntry entry, int server) {
        if (entry instanceof MetaEntry.AssignStream assign) {
            assigned(assign.assignment(), server);
        } else if (entry instanceof MetaEntry.UpdateStream update) {
            if (told.stream(entry.account(), entry.stream()) != null) {
                assigned(update.assignment(), server);
            }
        } else if (entry instanceof MetaEntry.RemoveStream remove) {
            removed(remove, server);
        }
    }

    /** M3, and D4: a stream that was deleted does not come back. */
    private void assigned(StreamAssignment assignment, int server) {
        StreamAssignment before = told.stream(assignment.account(), assignment.name());
        boolean same = before != null && before.created().equals(assignment.created());
        String illegal = placements.illegal(same ? before : null, assignment);
        if (!illegal.isEmpty()) {
            findings.violated(
                    Invariant.M3, GROUP, List.of(), server, "a legal place for " + assignment.name(), illegal);
        }
        told.put(assignment);
        if (ended.contains(identity(assignment))) {
            findings.violated(
                    Invariant.D4,
                    GROUP,
                    List.of(),
                    server,
                    "no " + assignment.name() + ": it was deleted",
                    "it is back");
        }
    }

    /** M5: somebody has asked for it, or the stream is so young that a member that could not create it has taken it back. */
    private void removed(MetaEntry.RemoveStream remove, int server) {
        StreamAssignment gone = told.removeStream(remove.account(), remove.stream());
        if (gone == null) {
            return;
        }
        ended.add(identity(gone));
        if (!isUnwanted(gone) && !isYoung(gone.created())) {
            vanished(gone, List.of(server), "it is deleted");
        }
    }

    private boolean isUnwanted(StreamAssignment stream) {
        return isUnwanted(stream.account(), stream.name());
    }

    /** Whether somebody has asked for the deletion of a stream of that name. */
    boolean isUnwanted(String account, String stream) {
        return unwanted.contains(account + " > " + stream) || unwanted.contains(account);
    }

    private void vanished(StreamAssignment stream, List<Integer> servers, String how) {
        findings.violated(
                Invariant.M5,
                GROUP,
                List.of(),
                servers,
                1,
                stream.name() + " stays: nobody has asked for its deletion",
                how);
    }

    /** M5, where no log says so: whoever leads now has never heard of the stream. */
    void atRest() {
        MetaState present = replicas.assignments();
        for (StreamAssignment stream : replicas.isLed() ? told.streams() : List.<StreamAssignment>of()) {
            if (present.stream(stream.account(), stream.name()) == null && !isUnwanted(stream)) {
                vanished(stream, List.of(), "nobody knows of it");
            }
        }
    }

    private boolean isYoung(Instant created) {
        return created.plus(TAKEN_BACK).isAfter(placements.now());
    }

    private static String identity(StreamAssignment stream) {
        return stream.account() + " > " + stream.name() + " " + ApiTime.format(stream.created());
    }

    // ---- the state

    /** M1. A server that hears of its own removal stops there, within an entry. */
    @Override
    public void settled(long now, String group, RaftView view) {
        int server = view.self();
        boolean isRemoved = (view.peers() >>> server & 1) == 0;
        if (!group.equals(GROUP) || isRemoved || view.applied() == looked[server]) {
            return;
        }
        looked[server] = view.applied();
        ServerInsight insight = replicas.insight(server);
        if (insight != null && findings.looksAt(Invariant.M1) && isDue(view.applied(), insight.assignments())) {
            compare(view.applied(), server, insight.assignments().snapshot());
        }
    }

    /** Many streams are not compared at each index: what differs once goes on to differ. Steps are powers of two, so that all look at the same indices. */
    private static boolean isDue(long index, MetaState state) {
        return index % Integer.highestOneBit(Math.max(1, state.size() / COMPARED_EACH_TIME)) == 0;
    }

    private void compare(long index, int server, MetaSnapshot state) {
        @Nullable Known known = states.get(index);
        if (known == null) {
            states.put(index, new Known(server, state));
            if (states.size() > KEPT) {
                states.pollFirstEntry();
            }
        } else if (!isSame(known.state(), state)) {
            findings.violated(
                    Invariant.M1,
                    GROUP,
                    List.of(),
                    List.of(known.server(), server),
                    1,
                    "equal assignments at index " + index + " of the meta log",
                    difference(known.state(), state));
        }
    }

    /** Part by part: a record's own comparison is put together at run time, which every short run would wait for. */
    private static boolean isSame(MetaSnapshot a, MetaSnapshot b) {
        return a.size() == b.size()
                && a.streams().equals(b.streams())
                && a.consumers().equals(b.consumers());
    }

    private static String difference(MetaSnapshot a, MetaSnapshot b) {
        Map<String, Object> left = new HashMap<>();
        a.streams().forEach(stream -> left.put(identity(stream), stream));
        a.consumers().forEach(consumer -> left.put(consumer.stream() + " > " + consumer.name(), consumer));
        for (StreamAssignment stream : b.streams()) {
            Object other = left.get(identity(stream));
            if (!stream.equals(other)) {
                return other + " and " + stream;
            }
        }
        for (var consumer : b.consumers()) {
            Object other = left.get(consumer.stream() + " > " + consumer.name());
            if (!consumer.equals(other)) {
                return other + " and " + consumer;
            }
        }
        return a.streams().size() + " streams, " + a.consumers().size() + " consumers, and "
                + b.streams().size() + ", " + b.consumers().size();
    }
}
