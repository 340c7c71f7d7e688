package wavetank.sim.natscli.client;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the acknowledgment subject of a message tells about its delivery. */
public record DeliveryMetadata(
        String stream, long deliveryCount, long streamSeq, long consumerSeq, Instant time, long pending) {
    private static final int SHORT_FORM_TOKENS = 9;

    /**
     * Reads {@code $JS.ACK.<stream>.<consumer>.<tries>.<stream seq>.<consumer seq>.<time>.<pending>}, or the longer form
     * with domain and account before the stream; null when the subject is neither.
     */
    public static @Nullable DeliveryMetadata parse(String reply) {
        List<String> tokens = List.of(reply.split("\\."));
        if (!reply.startsWith("$JS.ACK.") || tokens.size() < SHORT_FORM_TOKENS) {
            return null;
        }
        int first = tokens.size() == SHORT_FORM_TOKENS ? 4 : 6;
        try {
            return new DeliveryMetadata(
                    tokens.get(first - 2),
                    Long.parseLong(tokens.get(first)),
                    Long.parseLong(tokens.get(first + 1)),
                    Long.parseLong(tokens.get(first + 2)),
                    Instant.EPOCH.plusNanos(Long.parseLong(tokens.get(first + 3))),
                    Long.parseLong(tokens.get(first + 4)));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
