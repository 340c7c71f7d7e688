package wavetank.sim.json;

import static java.util.Map.entry;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.util.StdConverter;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.StreamAlternate;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.api.stream.StreamState;
import wavetank.sim.gocompat.KeepEmpty;
import wavetank.sim.gocompat.OmitEmpty;

/**
 * Jackson mix-ins for streams, consumers and the JetStream API. Each mix-in lists only the record components that
 * deviate from the default JSON mapping; see {@link ApiJson}.
 */
@SuppressWarnings("UnusedVariable") // Jackson reads the annotations of the mix-in components reflectively
final class JetStreamBinding {
    static final Map<Class<?>, Class<?>> MIX_INS = Map.ofEntries(
            entry(StreamConfig.class, StreamConfigFields.class),
            entry(Placement.class, AllOptional.class),
            entry(ConsumerLimits.class, AllOptional.class),
            entry(StreamSource.class, SourceFields.class),
            entry(StreamSource.SourceConsumer.class, AllOptional.class),
            entry(Republish.class, RepublishFields.class),
            entry(StreamInfo.class, StreamInfoFields.class),
            entry(StreamState.class, StateFields.class),
            entry(StreamSourceInfo.class, SourceInfoFields.class),
            entry(StreamAlternate.class, AlternateFields.class),
            entry(ConsumerConfig.class, ConsumerConfigFields.class),
            entry(SequenceInfo.class, SequenceFields.class),
            entry(ClusterInfo.class, AllOptional.class),
            entry(PeerInfo.class, PeerFields.class),
            entry(ApiError.class, ErrorFields.class),
            entry(ApiRequest.StreamDetails.class, PagedRequest.class),
            entry(ApiRequest.StreamPage.class, PagedRequest.class),
            entry(ApiRequest.StreamPurge.class, AllOptional.class),
            entry(ApiRequest.Reset.class, AllOptional.class),
            entry(ApiRequest.StreamBackup.class, BackupRequest.class),
            entry(ApiRequest.MessageDelete.class, DeleteRequest.class),
            entry(ApiRequest.ServerRemove.class, RemoveRequest.class),
            entry(ApiRequest.ConsumerCreate.class, CreateRequest.class),
            entry(ApiResponse.StreamNames.class, NamesResponse.class),
            entry(ApiResponse.ConsumerNames.class, NamesResponse.class),
            entry(ApiResponse.StreamList.class, ListResponse.class),
            entry(ApiResponse.ConsumerList.class, ListResponse.class));

    private JetStreamBinding() {}

    // ---- streams

    private record StreamConfigFields(
            @OmitEmpty String description,
            @OmitEmpty List<?> subjects,
            @OmitEmpty int maxMsgSize,
            @OmitEmpty boolean noAck,
            @OmitEmpty long duplicateWindowNanos,
            @OmitEmpty List<?> sources,
            @OmitEmpty long firstSeq,
            @OmitEmpty boolean discardNewPerSubject,
            @JsonProperty("allow_rollup_hdrs") boolean allowRollup,
            @OmitEmpty long subjectDeleteMarkerTtlNanos,
            @OmitEmpty boolean allowMsgCounter,
            @OmitEmpty boolean allowAtomic,
            @OmitEmpty boolean allowMsgSchedules,
            @OmitEmpty @JsonDeserialize(converter = PersistModeConverter.class) String persistMode,
            @OmitEmpty boolean allowBatched,
            @OmitEmpty Map<?, ?> metadata) {}

    @OmitEmpty
    private record AllOptional() {}

    @OmitEmpty
    private record SourceFields(
            @KeepEmpty String name,
            @JsonProperty("opt_start_seq") long startSeq,
            @JsonProperty("opt_start_time") Object startTime) {}

    @OmitEmpty
    private record RepublishFields(@KeepEmpty String dest) {}

    private record StreamInfoFields(
            @OmitEmpty String domain, @OmitEmpty List<?> sources, @OmitEmpty List<?> alternates) {}

    private record StateFields(
            @OmitEmpty int numSubjects,
            @OmitEmpty Map<?, ?> subjects,
            @OmitEmpty int numDeleted,
            @OmitEmpty List<?> deleted) {}

    private record SourceInfoFields(@OmitEmpty String filterSubject, @OmitEmpty List<?> subjectTransforms) {}

    private record AlternateFields(@OmitEmpty String domain) {}

    // ---- consumers

    @OmitEmpty
    private record ConsumerConfigFields(
            @KeepEmpty Object optStartTime,
            @JsonProperty("sample_freq") String sampleFrequency,
            @JsonProperty("max_batch") int maxRequestBatch,
            @JsonProperty("max_expires") long maxRequestExpiresNanos,
            @JsonProperty("max_bytes") int maxRequestMaxBytes,
            @KeepEmpty int numReplicas,
            @KeepEmpty Object pauseUntil,
            @JsonDeserialize(converter = PriorityPolicyConverter.class) String priorityPolicy) {}

    private record SequenceFields(@OmitEmpty Object lastActive) {}

    // ---- Raft groups and errors

    private record PeerFields(@OmitEmpty boolean offline, @OmitEmpty long lag) {}

    @OmitEmpty
    private record ErrorFields(@KeepEmpty int code) {}

    // ---- requests

    @OmitEmpty
    private record PagedRequest(@KeepEmpty int offset) {}

    @OmitEmpty
    private record BackupRequest(
            @KeepEmpty String deliverSubject, @JsonProperty("no_consumers") boolean withoutConsumers) {}

    private record DeleteRequest(@OmitEmpty boolean noErase) {}

    private record RemoveRequest(@OmitEmpty String peerId) {}

    private record CreateRequest(@JsonProperty("stream_name") String stream, @OmitEmpty boolean pedantic) {}

    // ---- responses

    private record NamesResponse(@JsonUnwrapped Object page) {}

    private record ListResponse(@JsonUnwrapped Object page, @OmitEmpty List<?> missing, @OmitEmpty Map<?, ?> offline) {}

    /** Reads {@code default}, which is Go's zero value, as the empty string. */
    private static final class PersistModeConverter extends StdConverter<String, String> {
        @Override
        public String convert(String mode) {
            return mode.equalsIgnoreCase("default") ? "" : mode.toLowerCase(Locale.ROOT);
        }
    }

    /** Reads {@code none}, which is Go's zero value, as the empty string. */
    private static final class PriorityPolicyConverter extends StdConverter<String, String> {
        @Override
        public String convert(String policy) {
            return policy.equals("none") ? "" : policy;
        }
    }
}
