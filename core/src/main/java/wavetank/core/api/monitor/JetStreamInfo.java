package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * JSZ response: the JetStream statistics of one server (NATS {@code JSInfo}).
 *
 * @param streamsLeader number of local streams that this server leads or that are unreplicated; set only with the
 *     {@code raft} option
 * @param total number of JetStream accounts
 */
public record JetStreamInfo(
        JetStreamUsage usage,
        String serverId,
        Instant now,
        boolean disabled,
        JetStreamConfig config,
        JetStreamLimits limits,
        int streams,
        int streamsLeader,
        int consumers,
        int consumersLeader,
        long messages,
        long bytes,
        @Nullable MetaClusterInfo meta,
        List<AccountDetail> accountDetails,
        int total) {}
