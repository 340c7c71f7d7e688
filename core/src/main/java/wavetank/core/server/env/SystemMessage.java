package wavetank.core.server.env;

import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.monitor.ApiStats;
import wavetank.core.api.monitor.JetStreamConfig;
import wavetank.core.api.monitor.JetStreamUsage;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.source.SourceMessage;
import wavetank.core.stream.catchup.StreamSync;

/** What servers say to each other outside of RAFT. */
public sealed interface SystemMessage {
    /** A server's regular report on itself ({@code $SYS.SERVER.<id>.STATSZ}); no configuration = JetStream is off. */
    record Statsz(
            String name,
            String id,
            String cluster,
            List<String> tags,
            @Nullable JetStreamConfig config,
            @Nullable JetStreamUsage stats)
            implements SystemMessage {}

    /** Everybody is asked for a report: a new meta leader wants to know. */
    record StatszPing() implements SystemMessage {}

    /** The sender stops in good order; {@code id}: of its process. */
    record Shutdown(String id) implements SystemMessage {}

    /** The sender goes into lame-duck mode; {@code id}: of its process. */
    record LameDuck(String id) implements SystemMessage {}

    /** A member could not create or update an asset: the meta leader answers for it. {@code consumer} empty: the stream. */
    record AssignmentFailed(String account, String stream, String consumer, ApiError error, boolean update, Inbox reply)
            implements SystemMessage {}

    /** Whoever leads one of these shall tell its state; {@code parentStream} empty: {@code names} are streams. */
    record InfoQuery(long id, String account, String parentStream, List<String> names) implements SystemMessage {}

    record InfoResponse(long id, List<StreamInfo> streams, List<ConsumerInfo> consumers) implements SystemMessage {}

    /** Members of a stream copy messages. */
    record Catchup(String account, String stream, StreamSync message) implements SystemMessage {}

    /** What a stream's copies and those who feed them say; {@code stream}: the one that shall hear it. */
    record Source(String account, String stream, SourceMessage message) implements SystemMessage {}

    /** Bytes that the sender stores for each account, memory and file, and the API calls that it has answered to it. */
    record AccountUsage(
            SortedMap<String, Long> memory, SortedMap<String, Long> storage, SortedMap<String, ApiStats> calls)
            implements SystemMessage {}
}
