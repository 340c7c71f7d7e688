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
 * An answer, before it becomes JSON. {@code type} is the schema name without its prefix
 * {@code io.nats.jetstream.api.v1.}, for example {@code stream_info_response}.
 */
public sealed interface ApiResponse {
    /** A refusal. {@code page} is there only for calls whose answers always carry paging fields. */
    record Failed(String type, ApiError error, @Nullable Page page) implements ApiResponse {}

    /** Create, update and info answers; {@code page} only for info. */
    record Stream(String type, StreamInfo info, boolean didCreate, @Nullable Page page) implements ApiResponse {}

    record StreamNames(Page page, List<String> streams) implements ApiResponse {}

    record StreamList(Page page, List<StreamInfo> streams, List<String> missing, SortedMap<String, String> offline)
            implements ApiResponse {}

    record Consumer(String type, ConsumerInfo info) implements ApiResponse {}

    /** A consumer rests until then, {@link wavetank.core.api.common.ApiTime#ZERO} for not at all; {@code remainingNanos}: how long that is still. */
    record ConsumerPause(Instant until, long remainingNanos) implements ApiResponse {}

    /** A consumer is free for all clients of its group. */
    record Unpinned() implements ApiResponse {}

    /** A consumer begins again at {@code seq}. */
    record ConsumerReset(ConsumerInfo info, long seq) implements ApiResponse {}

    record ConsumerNames(Page page, List<String> consumers) implements ApiResponse {}

    record ConsumerList(
            Page page, List<ConsumerInfo> consumers, List<String> missing, SortedMap<String, String> offline)
            implements ApiResponse {}

    /** {@code {"type":…,"success":true}}. */
    record Success(String type) implements ApiResponse {}

    /** {@code {"type":…,"initiated":true}}. */
    record Initiated(String type) implements ApiResponse {}

    /** A stream is about to be backed up. */
    record Backup(StreamConfig config, StreamState state) implements ApiResponse {}

    /** A stream may come back: its backup shall be sent there. */
    record Restore(String deliverSubject) implements ApiResponse {}

    record Purged(long purged) implements ApiResponse {}

    record StoredMessage(String subject, long seq, Headers headers, Payload data, Instant time)
            implements ApiResponse {}

    record Account(AccountInfo info) implements ApiResponse {}

    record Jsz(ServerInfo server, JetStreamInfo data) implements ApiResponse {}

    record Statsz(ServerInfo server, ServerStats stats) implements ApiResponse {}

    /** What is also told unasked. */
    record AdvisoryEvent(Advisory.Event event) implements ApiResponse {}

    /** What a monitoring service answers. */
    record Monitor(ServerInfo server, MonitorData data) implements ApiResponse {}

    /** A system request that a server could not serve. {@code nullData}: the service was called and failed, which leaves an empty part. */
    record SystemError(ServerInfo server, boolean nullData, int code, String description) implements ApiResponse {}

    /** What clients hear of what they publish. */
    sealed interface PublishResponse extends ApiResponse {}

    /**
     * The acknowledgment of a publish.
     *
     * @param batch id of the atomic batch that is stored with it, or empty
     * @param count messages of that batch
     * @param value what a counter has come to, or empty
     */
    record PubAck(String stream, String domain, long seq, boolean duplicate, String batch, int count, String value)
            implements PublishResponse {
        public PubAck(String stream, String domain, long seq, boolean duplicate) {
            this(stream, domain, seq, duplicate, "", 0, "");
        }
    }

    /** The refusal of a publish. */
    record PubFailed(String stream, ApiError error) implements PublishResponse {}

    /** How far a fast batch has come: messages up to {@code seq} are stored, the next word comes after {@code messages} more. */
    record FlowAck(long seq, int messages) implements PublishResponse {}

    /** Messages of a fast batch are missing: {@code expected} and those after it, until {@code seq}, which has come. */
    record FlowGap(long expected, long seq) implements PublishResponse {}

    /** A message of a fast batch is refused. */
    record FlowError(long seq, ApiError error) implements PublishResponse {}
}
