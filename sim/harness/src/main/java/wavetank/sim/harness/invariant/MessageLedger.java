package wavetank.sim.harness.invariant;

import it.unimi.dsi.fastutil.longs.Long2ObjectOpenHashMap;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.meta.MetaEntry;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.StateMachine;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.server.ServerInspector;
import wavetank.core.server.meta.MetaController;
import wavetank.core.stream.StreamNode;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;
import wavetank.sim.check.jetstream.DeletionRequests;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;

/**
 * Records which messages the cluster has promised to keep, and determines which of them are lost or unavailable. The
 * scenario runner and the test kit both take these figures from here.
 *
 * <ul>
 *   <li>A message is <em>acknowledged</em> once its PubAck has reached a client, whichever client that is. If the
 *       PubAck is published on a reply subject, sending it is sufficient. The PubAck of a batch covers all its messages.
 *       Preloaded messages are published like any others, and the messages of a restored backup count too.
 *   <li>It is <em>removed</em> once any replica has discarded it because of a limit, its age, a purge, a deletion, a
 *       rollup or the retention policy, or once its stream has been deleted at a client's request. Only a message that
 *       still exists can be removed, so a later purge or deletion does not hide a loss.
 *   <li>It is <em>lost</em> if it is acknowledged, not removed, and the stream cannot get it back.
 *   <li>It is <em>unavailable</em> if it is acknowledged, not removed and not lost, but no leader can serve it now.
 * </ul>
 *
 * <p>{@link StreamCopies} decides the last two. The ledger must observe the cluster from its start.
 */
public final class MessageLedger implements ClusterObserver {
    /** A message whose PubAck is on its way to a client. {@code next} links the messages of the same request. */
    private record SentAck(
            ApiResponse.PubAck ack, AcknowledgedMessages messages, long seq, long timestamp, @Nullable SentAck next) {}

    private final RunContext context;

    /** The messages by account and stream name. A recreated stream inherits the losses of its predecessor. */
    private final SortedMap<String, SortedMap<String, AcknowledgedMessages>> accounts = new TreeMap<>();

    /** PubAcks that have not reached their client, by client and request; never iterated. */
    private final Long2ObjectOpenHashMap<SentAck> sentAcks = new Long2ObjectOpenHashMap<>();

    private final DeletionRequests deletionRequests = new DeletionRequests();

    /** Streams that were deleted at a client's request, by {@link #identity}; never iterated. */
    private final Set<String> deletedStreams = new HashSet<>();

    public MessageLedger(RunContext context) {
        this.context = context;
    }

    /** Examines all streams as they are now. This does not affect the simulation. */
    public MessageAudit audit() {
        List<MessageAudit.StreamAudit> streams = new ArrayList<>();
        accounts.forEach((account, byStream) ->
                byStream.forEach((stream, messages) -> streams.add(audit(account, stream, messages))));
        return new MessageAudit(streams);
    }

    /** Examines one stream as it is now. This does not affect the simulation. */
    public MessageAudit.StreamAudit audit(String account, String stream) {
        SortedMap<String, AcknowledgedMessages> byStream = accounts.get(account);
        AcknowledgedMessages messages = byStream == null ? null : byStream.get(stream);
        return audit(account, stream, messages == null ? new AcknowledgedMessages() : messages);
    }

    private MessageAudit.StreamAudit audit(String account, String stream, AcknowledgedMessages messages) {
        StreamCopies copies = new StreamCopies(context, account, stream);
        List<MessageAudit.LostMessage> lost = new ArrayList<>();
        long[] expected = {0};
        messages.forEach((seq, timestamp, ackedAt, isOverwritten) -> {
            expected[0]++;
            if (!copies.isRecoverable(seq, timestamp, isOverwritten)) {
                lost.add(new MessageAudit.LostMessage(seq, ackedAt));
            }
        });
        lost.sort(Comparator.comparingLong(MessageAudit.LostMessage::seq));
        long unavailable = copies.hasLeader() ? 0 : expected[0] - lost.size();
        String cause = lost.isEmpty() ? "" : copies.describeLoss();
        return new MessageAudit.StreamAudit(account, stream, expected[0], lost, unavailable, cause);
    }

    @Override
    public boolean observesHeartbeats() {
        return false;
    }

    // ---- acknowledgments

    @Override
    public void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {
        ServerInspector inspector = context.cluster().servers().get(server).inspectorOrNull();
        StreamNode replica = inspector == null || to.isNone() ? null : inspector.stream(account, ack.stream());
        if (inspector == null || replica == null || isDeleted(inspector, replica)) {
            return;
        }
        AcknowledgedMessages messages = messagesOf(replica);
        long count = ack.duplicate() ? 1 : Math.max(1, ack.count());
        for (long seq = Math.max(1, ack.seq() - count + 1); seq <= ack.seq(); seq++) {
            StoredMessage message = replica.store().get(seq);
            if (message == null) {
                continue; // already removed, or never retained because no consumer is interested
            }
            messages.add(seq, message.timeMicros());
            if (to.hasSubject()) {
                messages.confirm(seq, message.timeMicros(), now);
            } else {
                long key = key(to.client(), to.request());
                sentAcks.put(key, new SentAck(ack, messages, seq, message.timeMicros(), sentAcks.get(key)));
            }
        }
    }

    @Override
    public void onResponse(long now, SimClient client, long request, int server, ApiResponse response) {
        if (response instanceof ApiResponse.PubAck ack) {
            for (SentAck sent = sentAcks.remove(key(client.id(), request)); sent != null; sent = sent.next) {
                if (sent.ack.seq() == ack.seq()) {
                    sent.messages.confirm(sent.seq, sent.timestamp, now);
                }
            }
        }
    }

    private static long key(long client, long request) {
        return client << 32 | request;
    }

    @Override
    public void onStreamRestored(long now, StreamNode replica) {
        AcknowledgedMessages messages = messagesOf(replica);
        StreamStore store = replica.store();
        for (StoredMessage message = store.next(store.firstSeq(), List.of());
                message != null;
                message = store.next(message.seq() + 1, List.of())) {
            messages.add(message.seq(), message.timeMicros());
            messages.confirm(message.seq(), message.timeMicros(), now);
        }
    }

    private AcknowledgedMessages messagesOf(StreamNode replica) {
        return accounts.computeIfAbsent(replica.account(), account -> new TreeMap<>())
                .computeIfAbsent(replica.name(), stream -> new AcknowledgedMessages());
    }

    // ---- removals

    @Override
    public void onMessageDiscarded(StreamNode replica, StoredMessage message) {
        SortedMap<String, AcknowledgedMessages> byStream = accounts.get(replica.account());
        AcknowledgedMessages messages = byStream == null ? null : byStream.get(replica.name());
        if (messages != null) {
            messages.remove(message.seq(), message.timeMicros());
        }
    }

    @Override
    public void onRequest(long now, SimClient client, long request, String subject, Headers headers, Payload payload) {
        deletionRequests.onRequest(client.account(), subject);
    }

    @Override
    public void beforeApply(
            long now, String group, RaftView view, long index, EntryBatch entries, StateMachine stateMachine) {
        if (stateMachine instanceof MetaController) {
            entries.forEachOperation(operation -> {
                if (operation instanceof MetaEntry.RemoveStream remove) {
                    beforeDeletion(view.self(), remove.account(), remove.stream());
                }
            });
        }
    }

    /** Forgets the messages of a stream when the first server applies its deletion, except those already lost. */
    private void beforeDeletion(int server, String account, String stream) {
        ServerInspector inspector = context.cluster().servers().get(server).inspectorOrNull();
        StreamAssignment assignment = inspector == null ? null : inspector.assignments().stream(account, stream);
        if (assignment == null
                || !deletionRequests.contains(account, stream)
                || !deletedStreams.add(identity(assignment))) {
            return;
        }
        SortedMap<String, AcknowledgedMessages> byStream = accounts.get(account);
        AcknowledgedMessages messages = byStream == null ? null : byStream.get(stream);
        if (byStream == null || messages == null) {
            return;
        }
        StreamCopies copies = new StreamCopies(context, account, stream);
        AcknowledgedMessages lost = new AcknowledgedMessages();
        messages.forEach((seq, timestamp, ackedAt, isOverwritten) -> {
            if (!copies.isRecoverable(seq, timestamp, isOverwritten)) {
                lost.add(seq, timestamp);
                lost.confirm(seq, timestamp, ackedAt);
            }
        });
        byStream.put(stream, lost);
    }

    /** Returns whether the replica belongs to a deleted stream. Its server may not have applied the deletion yet. */
    private boolean isDeleted(ServerInspector inspector, StreamNode replica) {
        StreamAssignment assignment =
                deletedStreams.isEmpty() ? null : inspector.hostedAssignment(replica.account(), replica.name());
        return assignment != null && deletedStreams.contains(identity(assignment));
    }

    private static String identity(StreamAssignment stream) {
        Instant created = stream.created();
        return stream.account() + " > " + stream.name() + " " + created.getEpochSecond() + "." + created.getNano();
    }
}
