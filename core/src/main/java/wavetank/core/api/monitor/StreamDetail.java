package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.api.stream.StreamState;

/** One local stream replica in a JSZ response. Components that were not requested are null. */
public record StreamDetail(
        String name,
        Instant created,
        @Nullable ClusterInfo cluster,
        @Nullable StreamConfig config,
        StreamState state,
        @Nullable List<ConsumerInfo> consumers,
        @Nullable StreamSourceInfo mirror,
        List<StreamSourceInfo> sources,
        String streamRaftGroup,
        List<ConsumerRaftGroup> consumerRaftGroups) {}
