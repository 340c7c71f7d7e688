package wavetank.sim.cluster.client;

import java.util.Optional;
import java.util.function.LongFunction;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/** Publishes a number of messages, a window of them under way at a time, and counts answers, whatever they say. */
public final class BulkPublisher implements ResponseListener {
    private final SimClient client;
    private final String subject;
    private final long count;
    private final LongFunction<Payload> payloads;
    private long sent;
    private long responses;
    private Optional<Payload> lastResponse = Optional.empty();

    /** {@code payloads}: what message 1, 2 and so on carries. */
    public BulkPublisher(SimClient client, String subject, long count, LongFunction<Payload> payloads) {
        this.client = client;
        this.subject = subject;
        this.count = count;
        this.payloads = payloads;
    }

    public void start(int window) {
        for (int i = 0; i < window; i++) {
            sendNext();
        }
    }

    public boolean isDone() {
        return responses == count;
    }

    /** What was answered last: when not all are taken, why not. */
    public Optional<Payload> lastResponse() {
        return lastResponse;
    }

    private void sendNext() {
        if (sent < count) {
            sent++;
            client.request(subject, Headers.NONE, payloads.apply(sent), this);
        }
    }

    @Override
    public void onResponse(Headers headers, Payload response) {
        lastResponse = Optional.of(response);
        responses++;
        sendNext();
    }

    @Override
    public void onNoResponders() {
        responses++;
        sendNext();
    }
}
