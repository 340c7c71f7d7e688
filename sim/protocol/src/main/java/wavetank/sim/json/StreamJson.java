package wavetank.sim.json;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Placement;
import wavetank.core.api.stream.ConsumerLimits;
import wavetank.core.api.stream.ExternalStream;
import wavetank.core.api.stream.LostData;
import wavetank.core.api.stream.Republish;
import wavetank.core.api.stream.StreamAlternate;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.api.stream.StreamSource;
import wavetank.core.api.stream.StreamSourceInfo;
import wavetank.core.api.stream.StreamState;
import wavetank.core.api.subject.SubjectTransform;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * JSON mapping of streams (NATS {@code StreamConfig}, {@code StreamInfo}). Writes fields in the server's order and
 * reads them in any order.
 */
public final class StreamJson {
    private StreamJson() {}

    static void writeInfo(GoJsonWriter out, StreamInfo info) {
        out.object("config", nested -> writeConfig(nested, info.config()));
        out.time("created", info.created());
        out.object("state", nested -> writeState(nested, info.state()));
        writeInfoTail(out, info);
    }

    /** Writes the fields after the state, which the server and the {@code nats} CLI order identically. */
    static void writeInfoTail(GoJsonWriter out, StreamInfo info) {
        out.stringUnlessEmpty("domain", info.domain());
        out.objectUnlessNull("cluster", info.cluster(), ClusterJson::writeCluster);
        out.objectUnlessNull("mirror", info.mirror(), StreamJson::writeSourceInfo);
        out.objectsUnlessEmpty("sources", info.sources(), StreamJson::writeSourceInfo);
        out.objectsUnlessEmpty("alternates", info.alternates(), StreamJson::writeAlternate);
        out.time("ts", info.ts());
    }

    static StreamInfo readInfo(JsonObject in) {
        return new StreamInfo(
                readConfig(in.objectOrEmpty("config")),
                in.time("created"),
                readState(in.objectOrEmpty("state")),
                in.string("domain"),
                ClusterJson.readCluster(in.object("cluster")),
                readSourceInfo(in.object("mirror")),
                readSourceInfos(in),
                readAlternates(in),
                in.time("ts"));
    }

    static List<StreamInfo> readInfos(JsonObject in, String name) {
        List<StreamInfo> infos = new ArrayList<>();
        in.objects(name).forEach(info -> infos.add(readInfo(info)));
        return infos;
    }

    public static void writeConfig(GoJsonWriter out, StreamConfig c) {
        out.string("name", c.name());
        out.stringUnlessEmpty("description", c.description());
        out.stringsUnlessEmpty("subjects", c.subjects());
        out.string("retention", EnumJson.toJson(c.retention()));
        out.number("max_consumers", c.maxConsumers());
        out.number("max_msgs", c.maxMsgs());
        out.number("max_bytes", c.maxBytes());
        out.number("max_age", c.maxAgeNanos());
        out.number("max_msgs_per_subject", c.maxMsgsPerSubject());
        out.numberUnlessZero("max_msg_size", c.maxMsgSize());
        out.string("discard", EnumJson.toJson(c.discard()));
        out.string("storage", EnumJson.toJson(c.storage()));
        out.number("num_replicas", c.numReplicas());
        out.boolUnlessFalse("no_ack", c.noAck());
        out.numberUnlessZero("duplicate_window", c.duplicateWindowNanos());
        out.objectUnlessNull("placement", c.placement(), StreamJson::writePlacement);
        out.objectUnlessNull("mirror", c.mirror(), StreamJson::writeSource);
        out.objectsUnlessEmpty("sources", c.sources(), StreamJson::writeSource);
        out.string("compression", c.compression().isEmpty() ? "none" : c.compression());
        out.numberUnlessZero("first_seq", c.firstSeq());
        out.objectUnlessNull("subject_transform", c.subjectTransform(), StreamJson::writeTransform);
        out.objectUnlessNull("republish", c.republish(), StreamJson::writeRepublish);
        out.bool("allow_direct", c.allowDirect());
        out.bool("mirror_direct", c.mirrorDirect());
        out.boolUnlessFalse("discard_new_per_subject", c.discardNewPerSubject());
        out.bool("sealed", c.sealed());
        out.bool("deny_delete", c.denyDelete());
        out.bool("deny_purge", c.denyPurge());
        out.bool("allow_rollup_hdrs", c.allowRollup());
        out.object("consumer_limits", nested -> writeLimits(nested, c.consumerLimits()));
        out.bool("allow_msg_ttl", c.allowMsgTtl());
        out.numberUnlessZero("subject_delete_marker_ttl", c.subjectDeleteMarkerTtlNanos());
        out.boolUnlessFalse("allow_msg_counter", c.allowMsgCounter());
        out.boolUnlessFalse("allow_atomic", c.allowAtomic());
        out.boolUnlessFalse("allow_msg_schedules", c.allowMsgSchedules());
        out.stringUnlessEmpty("persist_mode", c.persistMode());
        out.boolUnlessFalse("allow_batched", c.allowBatched());
        out.stringMapUnlessEmpty("metadata", c.metadata());
    }

    public static StreamConfig readConfig(JsonObject in) {
        StreamConfigBuilder c = StreamConfig.builder()
                .name(in.string("name"))
                .description(in.string("description"))
                .subjects(in.strings("subjects"))
                .retention(EnumJson.readRetention(in))
                .maxConsumers(in.integer("max_consumers"))
                .maxMsgs(in.number("max_msgs"))
                .maxBytes(in.number("max_bytes"))
                .maxAgeNanos(in.number("max_age"))
                .maxMsgsPerSubject(in.number("max_msgs_per_subject"))
                .maxMsgSize(in.integer("max_msg_size"))
                .discard(EnumJson.readDiscard(in))
                .storage(EnumJson.readStorage(in))
                .numReplicas(in.integer("num_replicas"))
                .noAck(in.bool("no_ack"))
                .duplicateWindowNanos(in.number("duplicate_window"))
                .placement(readPlacement(in.object("placement")))
                .mirror(readSource(in.object("mirror")))
                .sources(readSources(in))
                .compression(in.string("compression"))
                .firstSeq(in.number("first_seq"))
                .subjectTransform(readTransform(in.object("subject_transform")))
                .republish(readRepublish(in.object("republish")));
        readBooleans(in, c);
        c.subjectDeleteMarkerTtlNanos(in.number("subject_delete_marker_ttl"));
        c.persistMode(readPersistMode(in));
        c.consumerLimits(readLimits(in.objectOrEmpty("consumer_limits")));
        c.metadata(in.stringMap("metadata"));
        return c.build();
    }

    private static void readBooleans(JsonObject in, StreamConfigBuilder c) {
        c.allowDirect(in.bool("allow_direct"));
        c.mirrorDirect(in.bool("mirror_direct"));
        c.discardNewPerSubject(in.bool("discard_new_per_subject"));
        c.sealed(in.bool("sealed"));
        c.denyDelete(in.bool("deny_delete"));
        c.denyPurge(in.bool("deny_purge"));
        c.allowRollup(in.bool("allow_rollup_hdrs"));
        c.allowMsgTtl(in.bool("allow_msg_ttl"));
        c.allowAtomic(in.bool("allow_atomic"));
        c.allowMsgCounter(in.bool("allow_msg_counter"));
        c.allowMsgSchedules(in.bool("allow_msg_schedules"));
        c.allowBatched(in.bool("allow_batched"));
    }

    /**
     * Reads the persist mode. {@code default} is Go's zero value, so it maps to the empty string and is never written.
     */
    private static String readPersistMode(JsonObject in) {
        String mode = in.string("persist_mode").toLowerCase(Locale.ROOT);
        return mode.equals("default") ? "" : mode;
    }

    static void writePlacement(GoJsonWriter out, Placement placement) {
        out.stringUnlessEmpty("cluster", placement.cluster());
        out.stringsUnlessEmpty("tags", placement.tags());
        out.stringUnlessEmpty("preferred", placement.preferred());
    }

    static @Nullable Placement readPlacement(@Nullable JsonObject in) {
        return in == null ? null : new Placement(in.string("cluster"), in.strings("tags"), in.string("preferred"));
    }

    private static void writeSource(GoJsonWriter out, StreamSource source) {
        writeSourceStart(out, source);
        out.objectsUnlessEmpty("subject_transforms", source.subjectTransforms(), StreamJson::writeTransform);
        out.objectUnlessNull("external", source.external(), StreamJson::writeExternal);
        out.objectUnlessNull("consumer", source.consumer(), StreamJson::writeSourceConsumer);
    }

    private static void writeSourceConsumer(GoJsonWriter out, StreamSource.SourceConsumer consumer) {
        out.stringUnlessEmpty("name", consumer.name());
        out.stringUnlessEmpty("deliver_subject", consumer.deliverSubject());
    }

    private static StreamSource.@Nullable SourceConsumer readSourceConsumer(@Nullable JsonObject in) {
        return in == null ? null : new StreamSource.SourceConsumer(in.string("name"), in.string("deliver_subject"));
    }

    /**
     * Writes the fields before transforms and external prefixes, which the server and the {@code nats} CLI order
     * identically.
     */
    static void writeSourceStart(GoJsonWriter out, StreamSource source) {
        out.string("name", source.name());
        out.numberUnlessZero("opt_start_seq", source.startSeq());
        out.timeUnlessZero("opt_start_time", source.startTime());
        out.stringUnlessEmpty("filter_subject", source.filterSubject());
    }

    private static @Nullable StreamSource readSource(@Nullable JsonObject in) {
        return in == null
                ? null
                : new StreamSource(
                        in.string("name"),
                        in.number("opt_start_seq"),
                        in.time("opt_start_time"),
                        in.string("filter_subject"),
                        readTransforms(in),
                        readExternal(in.object("external")),
                        readSourceConsumer(in.object("consumer")));
    }

    private static List<StreamSource> readSources(JsonObject in) {
        List<StreamSource> sources = new ArrayList<>();
        for (JsonObject json : in.objects("sources")) {
            StreamSource source = readSource(json);
            if (source != null) {
                sources.add(source);
            }
        }
        return sources;
    }

    static void writeTransform(GoJsonWriter out, SubjectTransform transform) {
        out.string("src", transform.src());
        out.string("dest", transform.dest());
    }

    private static @Nullable SubjectTransform readTransform(@Nullable JsonObject in) {
        return in == null ? null : new SubjectTransform(in.string("src"), in.string("dest"));
    }

    private static List<SubjectTransform> readTransforms(JsonObject in) {
        List<SubjectTransform> transforms = new ArrayList<>();
        for (JsonObject json : in.objects("subject_transforms")) {
            transforms.add(new SubjectTransform(json.string("src"), json.string("dest")));
        }
        return transforms;
    }

    static void writeExternal(GoJsonWriter out, ExternalStream external) {
        out.string("api", external.api());
        out.string("deliver", external.deliver());
    }

    private static @Nullable ExternalStream readExternal(@Nullable JsonObject in) {
        return in == null ? null : new ExternalStream(in.string("api"), in.string("deliver"));
    }

    static void writeRepublish(GoJsonWriter out, Republish republish) {
        out.stringUnlessEmpty("src", republish.src());
        out.string("dest", republish.dest());
        out.boolUnlessFalse("headers_only", republish.headersOnly());
    }

    private static @Nullable Republish readRepublish(@Nullable JsonObject in) {
        return in == null ? null : new Republish(in.string("src"), in.string("dest"), in.bool("headers_only"));
    }

    static void writeLimits(GoJsonWriter out, ConsumerLimits limits) {
        out.numberUnlessZero("inactive_threshold", limits.inactiveThresholdNanos());
        out.numberUnlessZero("max_ack_pending", limits.maxAckPending());
    }

    private static ConsumerLimits readLimits(JsonObject in) {
        return new ConsumerLimits(in.number("inactive_threshold"), in.integer("max_ack_pending"));
    }

    static void writeState(GoJsonWriter out, StreamState state) {
        writeStateStart(out, state);
        writeSubjectCount(out, state);
        writeDeleted(out, state);
        writeStateEnd(out, state);
    }

    /**
     * Writes the first of the four parts of a stream state. The server and the {@code nats} CLI order the middle two
     * differently.
     */
    static void writeStateStart(GoJsonWriter out, StreamState state) {
        out.number("messages", state.messages());
        out.number("bytes", state.bytes());
        out.number("first_seq", state.firstSeq());
        out.time("first_ts", state.firstTs());
        out.number("last_seq", state.lastSeq());
        out.time("last_ts", state.lastTs());
    }

    static void writeSubjectCount(GoJsonWriter out, StreamState state) {
        out.numberUnlessZero("num_subjects", state.numSubjects());
        out.numberMapUnlessEmpty("subjects", state.subjects());
    }

    static void writeDeleted(GoJsonWriter out, StreamState state) {
        out.numberUnlessZero("num_deleted", state.numDeleted());
        out.numbersUnlessEmpty("deleted", state.deleted());
    }

    static void writeStateEnd(GoJsonWriter out, StreamState state) {
        out.objectUnlessNull("lost", state.lost(), StreamJson::writeLost);
        out.number("consumer_count", state.consumerCount());
    }

    public static StreamState readState(JsonObject in) {
        return new StreamState(
                in.number("messages"),
                in.number("bytes"),
                in.number("first_seq"),
                in.time("first_ts"),
                in.number("last_seq"),
                in.time("last_ts"),
                in.integer("num_subjects"),
                in.numberMap("subjects"),
                in.integer("num_deleted"),
                in.numbers("deleted"),
                readLost(in.object("lost")),
                in.integer("consumer_count"));
    }

    private static void writeLost(GoJsonWriter out, LostData lost) {
        out.numbers("msgs", lost.msgs());
        out.number("bytes", lost.bytes());
    }

    private static @Nullable LostData readLost(@Nullable JsonObject in) {
        return in == null ? null : new LostData(in.numbers("msgs"), in.number("bytes"));
    }

    static void writeSourceInfo(GoJsonWriter out, StreamSourceInfo info) {
        out.string("name", info.name());
        out.objectUnlessNull("external", info.external(), StreamJson::writeExternal);
        out.number("lag", info.lag());
        out.number("active", info.activeNanos());
        out.objectUnlessNull("error", info.error(), ClusterJson::writeError);
        out.stringUnlessEmpty("filter_subject", info.filterSubject());
        out.objectsUnlessEmpty("subject_transforms", info.subjectTransforms(), StreamJson::writeTransform);
    }

    static @Nullable StreamSourceInfo readSourceInfo(@Nullable JsonObject in) {
        return in == null
                ? null
                : new StreamSourceInfo(
                        in.string("name"),
                        readExternal(in.object("external")),
                        in.number("lag"),
                        in.number("active"),
                        ClusterJson.readError(in.object("error")),
                        in.string("filter_subject"),
                        readTransforms(in));
    }

    static List<StreamSourceInfo> readSourceInfos(JsonObject in) {
        List<StreamSourceInfo> infos = new ArrayList<>();
        for (JsonObject json : in.objects("sources")) {
            StreamSourceInfo info = readSourceInfo(json);
            if (info != null) {
                infos.add(info);
            }
        }
        return infos;
    }

    private static void writeAlternate(GoJsonWriter out, StreamAlternate alternate) {
        out.string("name", alternate.name());
        out.stringUnlessEmpty("domain", alternate.domain());
        out.string("cluster", alternate.cluster());
    }

    private static List<StreamAlternate> readAlternates(JsonObject in) {
        List<StreamAlternate> alternates = new ArrayList<>();
        for (JsonObject json : in.objects("alternates")) {
            alternates.add(new StreamAlternate(json.string("name"), json.string("domain"), json.string("cluster")));
        }
        return alternates;
    }
}
