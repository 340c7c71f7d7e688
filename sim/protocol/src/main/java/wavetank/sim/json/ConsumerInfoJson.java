package wavetank.sim.json;

import java.util.List;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * Hand-written JSON mapping of {@link ConsumerInfo}. Its {@code priority_groups} field combines the configuration with
 * the pinned client, which data binding cannot express.
 */
final class ConsumerInfoJson {
    private ConsumerInfoJson() {}

    static void write(GoJsonWriter out, ConsumerInfo info) {
        out.string("stream_name", info.streamName());
        out.string("name", info.name());
        out.time("created", info.created());
        if (!info.config().equals(ConsumerConfig.NONE)) {
            ApiJson.write(out, "config", info.config());
        }
        writeStateFields(out, info);
    }

    /**
     * Writes the fields that follow the name, creation time and configuration. The server and the {@code nats} CLI
     * write these remaining fields in the same order.
     */
    static void writeStateFields(GoJsonWriter out, ConsumerInfo info) {
        ApiJson.write(out, "delivered", info.delivered());
        ApiJson.write(out, "ack_floor", info.ackFloor());
        out.number("num_ack_pending", info.numAckPending());
        out.number("num_redelivered", info.numRedelivered());
        out.number("num_waiting", info.numWaiting());
        out.number("num_pending", info.numPending());
        ApiJson.write(out, "cluster", info.cluster());
        out.boolUnlessFalse("push_bound", info.pushBound());
        out.boolUnlessFalse("paused", info.paused());
        out.numberUnlessZero("pause_remaining", info.pauseRemainingNanos());
        out.time("ts", info.ts());
        List<String> groups = info.config().priorityGroups();
        out.objectsUnlessEmpty(
                "priority_groups",
                groups.subList(0, Math.min(1, groups.size())),
                (nested, group) -> writePriorityGroup(nested, group, info.pinned()));
    }

    /** Writes a priority group. The server reports only the first one. */
    private static void writePriorityGroup(GoJsonWriter out, String group, ConsumerInfo.Pinned pinned) {
        out.string("group", group);
        out.stringUnlessEmpty("pinned_client_id", pinned.client());
        out.time("pinned_ts", pinned.since());
    }

    private static ConsumerInfo.Pinned readPinned(List<JsonObject> groups, ConsumerConfig config) {
        if (groups.isEmpty()) {
            return config.priorityGroups().isEmpty() ? ConsumerInfo.Pinned.NONE : ConsumerInfo.Pinned.UNREPORTED;
        }
        return new ConsumerInfo.Pinned(
                groups.get(0).string("pinned_client_id"), groups.get(0).time("pinned_ts"));
    }

    static ConsumerInfo read(JsonObject in) {
        ConsumerConfig config = ApiJson.read(in.objectOrEmpty("config"), ConsumerConfig.class);
        return new ConsumerInfo(
                in.string("stream_name"),
                in.string("name"),
                in.time("created"),
                config,
                ApiJson.read(in.objectOrEmpty("delivered"), SequenceInfo.class),
                ApiJson.read(in.objectOrEmpty("ack_floor"), SequenceInfo.class),
                in.integer("num_ack_pending"),
                in.integer("num_redelivered"),
                in.integer("num_waiting"),
                in.number("num_pending"),
                ApiJson.readOrNull(in, "cluster", ClusterInfo.class),
                in.bool("push_bound"),
                in.bool("paused"),
                in.number("pause_remaining"),
                readPinned(in.objects("priority_groups"), config),
                in.time("ts"));
    }
}
