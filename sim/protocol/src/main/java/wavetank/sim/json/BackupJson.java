package wavetank.sim.json;

import java.time.Instant;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * JSON mapping of the {@code meta.inf} files of streams and consumers (NATS {@code FileStreamInfo},
 * {@code FileConsumerInfo}).
 */
public final class BackupJson {
    /** Contents of a stream's {@code meta.inf} file. {@code created} is {@link ApiTime#ZERO} if the file omits it. */
    public record StreamMeta(Instant created, StreamConfig config) {}

    /** Contents of a consumer's {@code meta.inf} file. {@code created} is {@link ApiTime#ZERO} if the file omits it. */
    public record ConsumerMeta(Instant created, String name, ConsumerConfig config) {}

    private static final String CREATED = "Created";

    private BackupJson() {}

    public static byte[] write(StreamMeta stream) {
        return GoJsonWriter.object(out -> {
            out.time(CREATED, stream.created());
            ApiJson.writeFields(out, stream.config());
        });
    }

    public static byte[] write(ConsumerMeta consumer) {
        return GoJsonWriter.object(out -> {
            out.time(CREATED, consumer.created());
            out.string("Name", consumer.name());
            ApiJson.writeFields(out, consumer.config());
        });
    }

    /**
     * Parses a stream's {@code meta.inf} file.
     *
     * @throws wavetank.sim.gocompat.JsonException if the file is malformed
     */
    public static StreamMeta readStreamMeta(byte[] file) {
        JsonObject in = JsonObject.parse(file);
        return new StreamMeta(in.time(CREATED), ApiJson.read(in, StreamConfig.class));
    }

    /**
     * Parses a consumer's {@code meta.inf} file.
     *
     * @throws wavetank.sim.gocompat.JsonException if the file is malformed
     */
    public static ConsumerMeta readConsumerMeta(byte[] file) {
        JsonObject in = JsonObject.parse(file);
        ConsumerConfigBuilder config = ApiJson.read(in, ConsumerConfig.class).toBuilder();
        Instant pauseUntil = config.pauseUntil();
        config.pauseUntil(pauseUntil == null || ApiTime.isZero(pauseUntil) ? null : pauseUntil);
        return new ConsumerMeta(in.time(CREATED), in.string("Name"), config.build());
    }
}
