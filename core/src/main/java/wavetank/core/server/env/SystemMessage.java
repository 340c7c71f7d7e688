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

/** A message between servers that is not part of the Raft protocol. */
public sealed interface SystemMessage {
    /**
     * A server's periodic report ({@code $SYS.SERVER.<id>.STATSZ}). {@code config} and {@code stats} are null if
     * JetStream is disabled.
     */
    record Statsz(
            String name,
            String id,
            String cluster,
            List<String> tags,
            @Nullable JetStreamConfig config,
            @Nullable JetStreamUsage stats)
            implements SystemMessage {}

    /** A new meta leader's request for a report from every server. */
    record StatszPing() implements SystemMessage {}

    /** Notice that the server process with this id is shutting down. */
    record Shutdown(String id) implements SystemMessage {}

    /** Notice that the server process with this id has entered lame-duck mode. */
    record LameDuck(String id) implements SystemMessage {}

    /**
     * Notice to the meta leader that a member could not create or update a stream or consumer. The meta leader then
     * responds to the client. {@code consumer} is empty for a stream.
     */
    record AssignmentFailed(String account, String stream, String consumer, ApiError error, boolean update, Inbox reply)
            implements SystemMessage {}

    /**
     * Requests information about the named streams or consumers from their leaders. {@code names} lists streams if
     * {@code parentStream} is empty, otherwise consumers of that stream.
     */
    record InfoQuery(long id, String account, String parentStream, List<String> names) implements SystemMessage {}

    record InfoResponse(long id, List<StreamInfo> streams, List<ConsumerInfo> consumers) implements SystemMessage {}

    /** A catch-up message between replicas of a stream. */
    record Catchup(String account, String stream, StreamSync message) implements SystemMessage {}

    /** A mirroring or sourcing message. {@code stream} names the recipient. */
    record Source(String account, String stream, SourceMessage message) implements SystemMessage {}

    /** The sender's memory bytes, file bytes and API call counts, each by account. */
    record AccountUsage(
            SortedMap<String, Long> memory, SortedMap<String, Long> storage, SortedMap<String, ApiStats> calls)
            implements SystemMessage {}
}
