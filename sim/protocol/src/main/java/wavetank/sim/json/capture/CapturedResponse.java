package wavetank.sim.json.capture;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.monitor.StreamDetail;

/** What a server has said of itself or of a stream, as people keep it in files. */
public sealed interface CapturedResponse {
    /**
     * JSZ.
     *
     * @param sender null in what the monitoring port serves
     * @param unknownSettings names of settings, of its streams and consumers, that no record here holds
     */
    record JetStream(@Nullable ServerInfo sender, JetStreamInfo info, List<String> unknownSettings)
            implements CapturedResponse {}

    /** Any other monitoring service; {@code sender} as for JSZ. */
    record Monitor(@Nullable ServerInfo sender, MonitorData data) implements CapturedResponse {}

    /** A stream alone: what an audit keeps of each replica, what the tool prints of one, what a backup says of its stream. */
    record Stream(StreamDetail detail, List<String> unknownSettings) implements CapturedResponse {}
}
