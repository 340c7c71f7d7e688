package wavetank.core.stream;

import wavetank.core.stream.store.PurgeResult;
import wavetank.core.stream.store.StoredMessage;

/** Callbacks from a stream replica to the server that hosts it. */
public interface StreamListener {
    /**
     * Returns whether the server may store more data. If not, the server reports that it is out of storage and the
     * replica steps down if it is the leader.
     */
    boolean checkStorageAvailable(StreamNode stream);

    /** Returns whether storing the given number of bytes would exceed the account's limit. */
    boolean exceedsAccountLimit(StreamNode stream, long bytes);

    /** Called when the replica gains or loses leadership, or observes a leader change as a follower. */
    void onLeaderChanged(StreamNode stream, boolean leader);

    /** Returns whether any consumer matches the subject. An interest stream retains only such messages. */
    boolean hasInterest(StreamNode stream, String subject);

    /** Called after a message is stored. */
    void onStored(StreamNode stream, StoredMessage message);

    /** Called after messages may have been removed. None remain below the store's first sequence. */
    void onRemoved(StreamNode stream);

    /** Called after a single message is deleted explicitly or by a limit. */
    void onRemoved(StreamNode stream, StoredMessage message);

    /**
     * Called for each message that the replica removes on purpose: because of a limit, its age, a purge, a deletion, a
     * rollup or the retention policy. It is not called for the gaps that the replica copies from a snapshot.
     */
    void onDiscarded(StreamNode stream, StoredMessage message);

    /** Called after a purge of the subjects that match {@code filter}; an empty filter means all subjects. */
    void onPurged(StreamNode stream, String filter, PurgeResult purged);

    /** Called after the persisted log has been replayed at startup. */
    void onRecovered(StreamNode stream);

    /**
     * Called when the replica must discard its Raft state to continue (NATS {@code resetClusteredState}). If
     * {@code dropMessages} is set, it must also discard its messages.
     */
    void onResetNeeded(StreamNode stream, String reason, boolean dropMessages);

    /** Called when an atomic batch is abandoned; see {@link wavetank.core.api.Advisory.BatchAbandoned}. */
    void onBatchAbandoned(StreamNode stream, String batch, String reason);

    /**
     * Called when the replica stops permanently because it cannot apply a committed entry (NATS {@code setWriteErr}).
     */
    void onHalted(StreamNode stream, String reason);

    /** Called when the Raft node has shut down permanently. */
    void onClosed(StreamNode stream);

    /**
     * Returns whether an unreplicated stream can write a message. After one failed write, all later writes fail (NATS
     * {@code setWriteErr}).
     */
    boolean checkWritable(StreamNode stream);
}
