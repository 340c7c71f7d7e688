package wavetank.sim.harness.invariant;

import java.util.List;

/**
 * The fate of the acknowledged messages at one instant. {@link MessageLedger} defines the terms.
 *
 * @param streams the streams that have acknowledged a message, ordered by account and name
 */
public record MessageAudit(List<StreamAudit> streams) {
    /**
     * A lost message.
     *
     * @param seq the stream sequence with which it was acknowledged
     * @param ackedAt time on the cluster's clock (µs) at which the client received the acknowledgment
     */
    public record LostMessage(long seq, long ackedAt) {}

    /**
     * The fate of the acknowledged messages of one stream.
     *
     * @param expected number of acknowledged messages that were not removed on purpose
     * @param lost those that cannot be recovered, ordered by sequence
     * @param unavailable number of those that can be recovered but cannot be read now
     * @param cause why messages count as lost, such as {@code the stream no longer exists}; empty if none is lost
     */
    public record StreamAudit(
            String account, String stream, long expected, List<LostMessage> lost, long unavailable, String cause) {
        public StreamAudit {
            lost = List.copyOf(lost);
        }
    }

    public MessageAudit {
        streams = List.copyOf(streams);
    }

    /** Returns the number of lost messages in all streams. */
    public long lost() {
        long lost = 0;
        for (StreamAudit stream : streams) {
            lost += stream.lost().size();
        }
        return lost;
    }

    /** Returns the number of unavailable messages in all streams. */
    public long unavailable() {
        long unavailable = 0;
        for (StreamAudit stream : streams) {
            unavailable += stream.unavailable();
        }
        return unavailable;
    }
}
