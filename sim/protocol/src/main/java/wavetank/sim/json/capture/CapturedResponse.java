package wavetank.sim.json.capture;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.StreamDetail;

/** A monitoring response or stream description that was saved to a file. */
public sealed interface CapturedResponse {
    /**
     * A JSZ response.
     *
     * @param sender the responding server; null in a response from the HTTP monitoring port
     * @param unknownSettings names of stream and consumer settings that the API records do not model
     */
    record JetStream(@Nullable ServerInfo sender, JetStreamInfo info, List<String> unknownSettings)
            implements CapturedResponse {}

    /**
     * A response of any other monitoring endpoint. {@code sender} is null in a response from the HTTP monitoring port.
     */
    record Monitor(@Nullable ServerInfo sender, MonitorData data) implements CapturedResponse {}

    /**
     * A single stream: a replica in an audit archive, the output of {@code nats stream info -j}, or a
     * {@code backup.json}.
     */
    record Stream(StreamDetail detail, List<String> unknownSettings) implements CapturedResponse {}
}
