package wavetank.sim.json;

import java.time.Instant;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/** What servers keep of streams and consumers in their {@code meta.inf} (NATS {@code FileStreamInfo}, {@code FileConsumerInfo}). */
public final class BackupJson {
    /** {@code created}: {@link ApiTime#ZERO} if the file does not say. */
    public record StreamMeta(Instant created, StreamConfig config) {}

    /** {@code created}: {@link ApiTime#ZERO} if the file does not say. */
    public record ConsumerMeta(Instant created, String name, ConsumerConfig config) {}

    private static final String CREATED = "Created";

    private BackupJson() {}

    public static byte[] write(StreamMeta stream) {
        return GoJsonWriter.object(out -> {
            out.time(CREATED, stream.created());
            StreamJson.writeConfig(out, stream.config());
        });
    }

    public static byte[] write(ConsumerMeta consumer) {
        return GoJsonWriter.object(out -> {
            out.time(CREATED, consumer.created());
            out.string("Name", consumer.name());
            ConsumerJson.writeConfig(out, consumer.config());
        });
    }

    /** A {@link wavetank.sim.gocompat.JsonException} says what is wrong. */
    public static StreamMeta readStreamMeta(byte[] file) {
        JsonObject in = JsonObject.parse(file);
        return new StreamMeta(in.time(CREATED), StreamJson.readConfig(in));
    }

    /** A {@link wavetank.sim.gocompat.JsonException} says what is wrong. */
    public static ConsumerMeta readConsumerMeta(byte[] file) {
        JsonObject in = JsonObject.parse(file);
        ConsumerConfig.Builder config = ConsumerJson.readConfig(in).toBuilder();
        Instant pause = config.pauseUntil;
        config.pauseUntil = pause == null || ApiTime.isZero(pause) ? null : pause;
        return new ConsumerMeta(in.time(CREATED), in.string("Name"), config.build());
    }
}
