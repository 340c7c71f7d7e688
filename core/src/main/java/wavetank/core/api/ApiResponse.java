package wavetank.core.api;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Page;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.ServerStats;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamState;

/**
 * An API response before JSON encoding. A {@code type} component is the schema name without the prefix
 * {@code io.nats.jetstream.api.v1.}, for example {@code stream_info_response}.
 */
public sealed interface ApiResponse {
    /** An error response. {@code page} is non-null only for endpoints whose responses always carry paging fields. */
    record Failed(String type, ApiError error, @Nullable Page page) implements ApiResponse {}

    /** The response to a stream create, update or info request. {@code page} is non-null only for info. */
    record Stream(String type, StreamInfo info, boolean didCreate, @Nullable Page page) implements ApiResponse {}

    record StreamNames(Page page, List<String> streams) implements ApiResponse {}

    record StreamList(Page page, List<StreamInfo> streams, List<String> missing, SortedMap<String, String> offline)
            implements ApiResponse {}

    record Consumer(String type, ConsumerInfo info) implements ApiResponse {}

    /** The response to a pause request. {@code until} is the pause deadline, or {@code ApiTime.ZERO} if not paused. */
    record ConsumerPause(Instant until, long remainingNanos) implements ApiResponse {}

    /** The response to an unpin request. */
    record Unpinned() implements ApiResponse {}

    /** The response to a reset request. {@code seq} is the next sequence to deliver. */
    record ConsumerReset(ConsumerInfo info, long seq) implements ApiResponse {}

    record ConsumerNames(Page page, List<String> consumers) implements ApiResponse {}

    record ConsumerList(
            Page page, List<ConsumerInfo> consumers, List<String> missing, SortedMap<String, String> offline)
            implements ApiResponse {}

    /** A response that only reports success: {@code {"type":…,"success":true}}. */
    record Success(String type) implements ApiResponse {}

    /** A response that only reports that an operation has started: {@code {"type":…,"initiated":true}}. */
    record Initiated(String type) implements ApiResponse {}

    /** The response to a backup request, sent before the data. */
    record Backup(StreamConfig config, StreamState state) implements ApiResponse {}

    /** The response to a restore request. The client sends the backup to {@code deliverSubject}. */
    record Restore(String deliverSubject) implements ApiResponse {}

    record Purged(long purged) implements ApiResponse {}

    record StoredMessage(String subject, long seq, Headers headers, Payload data, Instant time)
            implements ApiResponse {}

    record Account(AccountInfo info) implements ApiResponse {}

    record Jsz(ServerInfo server, JetStreamInfo data) implements ApiResponse {}

    record Statsz(ServerInfo server, ServerStats stats) implements ApiResponse {}

    /** An advisory, wrapped so that it can be sent to clients like a response. */
    record AdvisoryEvent(Advisory.Event event) implements ApiResponse {}

    /** The response of a monitoring endpoint. */
    record Monitor(ServerInfo server, MonitorData data) implements ApiResponse {}

    /**
     * The error response to a system account request. {@code nullData} is true if the JSON contains
     * {@code "data":null}, which is the case when the request reached its handler and the handler failed.
     */
    record SystemError(ServerInfo server, boolean nullData, int code, String description) implements ApiResponse {}

    /** A response to a published message. */
    sealed interface PublishResponse extends ApiResponse {}

    /**
     * The acknowledgment of a publish.
     *
     * @param batch id of the batch that this message commits, or empty
     * @param count number of messages in that batch
     * @param value the counter's new total, or empty if the stream is not a counter stream
     */
    record PubAck(String stream, String domain, long seq, boolean duplicate, String batch, int count, String value)
            implements PublishResponse {
        public PubAck(String stream, String domain, long seq, boolean duplicate) {
            this(stream, domain, seq, duplicate, "", 0, "");
        }
    }

    /** The rejection of a publish. */
    record PubFailed(String stream, ApiError error) implements PublishResponse {}

    /**
     * A flow control acknowledgment in fast batch publishing (non-atomic, high-throughput batches): messages up to
     * {@code seq} are stored, and the next acknowledgment is sent after another {@code messages} messages.
     */
    record FlowAck(long seq, int messages) implements PublishResponse {}

    /** Reports a gap in fast batch publishing: message {@code seq} arrived instead of message {@code expected}. */
    record FlowGap(long expected, long seq) implements PublishResponse {}

    /** The rejection of one message in fast batch publishing. */
    record FlowError(long seq, ApiError error) implements PublishResponse {}
}
