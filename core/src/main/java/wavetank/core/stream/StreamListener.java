package wavetank.core.stream;

import wavetank.core.stream.store.PurgeResult;
import wavetank.core.stream.store.StoredMessage;

/** Who is told what happens in a replica. */
public interface StreamListener {
    /** Whether this server may store more. If not, it says so, and if this replica leads, it hands over. */
    boolean checkStorageAvailable(StreamNode stream);

    /** Whether the stream's account has no room for so many bytes more. */
    boolean exceedsAccountLimit(StreamNode stream, long bytes);

    /** This replica leads its stream from now on, or does not (any more). */
    void onLeaderChanged(StreamNode stream, boolean leader);

    /** Whether a consumer would get a message of that subject: an interest stream keeps no other. */
    boolean hasInterest(StreamNode stream, String subject);

    /** A message has been stored here. */
    void onStored(StreamNode stream, StoredMessage message);

    /** Messages have gone: below {@link wavetank.core.stream.store.StreamStore#firstSeq()} there are none any more. */
    void onRemoved(StreamNode stream);

    /** One message has gone by itself: deleted, or let go of by a limit. */
    void onRemoved(StreamNode stream, StoredMessage message);

    /** Its messages of these subjects, empty = all, have been purged, so far as that was asked for. */
    void onPurged(StreamNode stream, String filter, PurgeResult purged);

    /** What was on disk has been applied again. */
    void onRecovered(StreamNode stream);

    /** The replica can go on only from nothing (NATS {@code resetClusteredState}). {@code dropMessages}: its store is wrong too. */
    void onResetNeeded(StreamNode stream, String reason, boolean dropMessages);

    /** An atomic batch will never be stored; see {@link wavetank.core.api.Advisory.BatchAbandoned}. */
    void onBatchAbandoned(StreamNode stream, String batch, String reason);

    /** The replica has met something committed that it cannot apply, and goes no further (NATS {@code setWriteErr}). */
    void onHalted(StreamNode stream, String reason);

    /** The RAFT node has closed itself for good. */
    void onClosed(StreamNode stream);

    /** Whether the store of a stream without replicas takes a message; once it could not, it takes none (NATS {@code setWriteErr}). */
    boolean isWritable(StreamNode stream);
}
