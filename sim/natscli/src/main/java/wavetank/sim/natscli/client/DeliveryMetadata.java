package wavetank.sim.natscli.client;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Delivery details encoded in the ack subject of a JetStream message. */
public record DeliveryMetadata(
        String stream, long deliveryCount, long streamSeq, long consumerSeq, Instant time, long pending) {
    private static final int SHORT_FORM_TOKENS = 9;

    /**
     * Parses {@code $JS.ACK.<stream>.<consumer>.<deliveries>.<stream seq>.<consumer seq>.<time>.<pending>}, or the
     * longer form with domain and account before the stream. Returns null for any other subject.
     */
    public static @Nullable DeliveryMetadata parse(String reply) {
        List<String> tokens = List.of(reply.split("\\."));
        if (!reply.startsWith("$JS.ACK.") || tokens.size() < SHORT_FORM_TOKENS) {
            return null;
        }
        int deliveryCountIndex = tokens.size() == SHORT_FORM_TOKENS ? 4 : 6;
        try {
            return new DeliveryMetadata(
                    tokens.get(deliveryCountIndex - 2),
                    Long.parseLong(tokens.get(deliveryCountIndex)),
                    Long.parseLong(tokens.get(deliveryCountIndex + 1)),
                    Long.parseLong(tokens.get(deliveryCountIndex + 2)),
                    Instant.EPOCH.plusNanos(Long.parseLong(tokens.get(deliveryCountIndex + 3))),
                    Long.parseLong(tokens.get(deliveryCountIndex + 4)));
        } catch (NumberFormatException e) {
            return null;
        }
    }
}
