package wavetank.sim.json.natscli;

import java.nio.charset.StandardCharsets;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamState;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.gocompat.JsonObject;
import wavetank.sim.json.NatsCliJson;
import wavetank.sim.json.StreamJson;

/** What the tool keeps beside a stream's archive, in {@code backup.json}, and sends when the stream shall come back. */
public record BackupMetadata(StreamConfig config, StreamState state) {
    /** Reads the file. A {@link wavetank.sim.gocompat.JsonException} says what is wrong with it. */
    public static BackupMetadata read(byte[] file) {
        JsonObject in = JsonObject.parse(file);
        return new BackupMetadata(
                StreamJson.readConfig(in.objectOrEmpty("config")), StreamJson.readState(in.objectOrEmpty("state")));
    }

    /** The same with another configuration. */
    public BackupMetadata withConfig(StreamConfig newConfig) {
        return new BackupMetadata(newConfig, state);
    }

    /** The content of the file. */
    public byte[] toFileBytes() {
        return GoText.indent(toJson()).getBytes(StandardCharsets.UTF_8);
    }

    /** The body that asks for the stream. */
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
