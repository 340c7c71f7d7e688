package wavetank.sim.json.natscli;

import java.nio.charset.StandardCharsets;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamState;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonObject;
import wavetank.sim.json.ApiJson;
import wavetank.sim.json.NatsCliJson;

/**
 * The {@code backup.json} that the {@code nats} CLI stores next to a stream archive and sends as the restore request.
 */
public record BackupMetadata(StreamConfig config, StreamState state) {
    /**
     * Parses a {@code backup.json}.
     *
     * @throws wavetank.sim.gocompat.JsonException if the file is malformed
     */
    public static BackupMetadata read(byte[] file) {
        JsonObject in = JsonObject.parse(file);
        return new BackupMetadata(
                ApiJson.read(in.objectOrEmpty("config"), StreamConfig.class),
                ApiJson.read(in.objectOrEmpty("state"), StreamState.class));
    }

    /** Returns a copy with a different stream configuration. */
    public BackupMetadata withConfig(StreamConfig newConfig) {
        return new BackupMetadata(newConfig, state);
    }

    /** Returns the contents of {@code backup.json}. */
    public byte[] toFileBytes() {
        return GoText.indent(toJson()).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the body of the stream restore request. */
    public Payload toRestoreRequest() {
        return Payload.of(toJson());
    }

    private byte[] toJson() {
        return GoJsonWriter.object(out -> {
            out.object("config", nested -> NatsCliJson.writeStreamConfig(nested, config));
            out.object("state", nested -> NatsCliJson.writeState(nested, state));
        });
    }
}
