package wavetank.sim.cluster.client;

import java.util.Optional;
import java.util.function.LongFunction;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/**
 * Publishes a fixed number of messages with a bounded window of outstanding requests. Any response, including an error,
 * completes a request.
 */
public final class BulkPublisher implements ResponseListener {
    private final SimClient client;
    private final String subject;
    private final long count;
    private final LongFunction<Payload> payloads;
    private long sentCount;
    private long responseCount;
    private Optional<Payload> lastResponse = Optional.empty();

    /**
     * Creates a publisher.
     *
     * @param payloads maps a message number, starting at 1, to its payload
     */
    public BulkPublisher(SimClient client, String subject, long count, LongFunction<Payload> payloads) {
        this.client = client;
        this.subject = subject;
        this.count = count;
        this.payloads = payloads;
    }

    /** Starts publishing with up to {@code window} outstanding requests. */
    public void start(int window) {
        for (int i = 0; i < window; i++) {
            sendNext();
        }
    }

    public boolean isDone() {
        return responseCount == count;
    }

    /** Returns the most recent response, which gives the reason if messages were rejected. */
    public Optional<Payload> lastResponse() {
        return lastResponse;
    }

    private void sendNext() {
        if (sentCount < count) {
            sentCount++;
            client.request(subject, Headers.NONE, payloads.apply(sentCount), this);
        }
    }

    @Override
    public void onResponse(Headers headers, Payload response) {
        lastResponse = Optional.of(response);
        responseCount++;
        sendNext();
    }

    @Override
    public void onNoResponders() {
        responseCount++;
        sendNext();
    }
}
