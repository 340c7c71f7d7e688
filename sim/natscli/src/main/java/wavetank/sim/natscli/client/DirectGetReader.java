package wavetank.sim.natscli.client;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.kernel.Micros;
import wavetank.sim.json.RequestWriter;

/**
 * Reader that fetches stream messages one at a time with direct gets instead of a consumer. At the end of the stream it
 * retries after a short delay; the real CLI retries immediately.
 */
public final class DirectGetReader {
    private static final long RETRY_DELAY_MICROS = Micros.SECOND / 10;

    /**
     * The position of the first message.
     *
     * @param since start time of the first request, or null to start by sequence; later requests always use sequences
     * @param lastForSubjects subjects whose last message up to {@code sequence} is read; empty to read all messages
     *     from {@code sequence} on
     */
    public record StartPosition(long sequence, @Nullable Instant since, List<String> lastForSubjects) {}

    private final CliSession session;
    private final String subject;
    private final String inbox;
    private final List<String> lastForSubjects;
    private final Consumer<CliConnection.Message> listener;
    private final Runnable onCaughtUp;
    private @Nullable Instant since;
    private long sequence;
    private Runnable unsubscribe = () -> {};
    private Runnable cancelRetry = () -> {};

    /**
     * Creates a reader.
     *
     * @param onCaughtUp called whenever no message is available yet
     */
    public DirectGetReader(
            CliSession session,
            JsmClient api,
            String stream,
            StartPosition start,
            Consumer<CliConnection.Message> listener,
            Runnable onCaughtUp) {
        this.session = session;
        this.subject = api.apiSubject("DIRECT.GET." + stream);
        this.inbox = session.newInbox();
        this.sequence = start.sequence();
        this.since = start.since();
        this.lastForSubjects = start.lastForSubjects();
        this.listener = listener;
        this.onCaughtUp = onCaughtUp;
    }

    public void start() {
        unsubscribe = session.requireConnection().subscribe(inbox, "", this::onMessage);
        requestNext();
    }

    public void stop() {
        cancelRetry.run();
        unsubscribe.run();
    }

    public void requestNext() {
        ApiRequest.MultiGet batchOfOne =
                new ApiRequest.MultiGet(1, 0, lastForSubjects, lastForSubjects.isEmpty() ? 0 : sequence, null);
        boolean bySequence = lastForSubjects.isEmpty() && since == null;
        ApiRequest get = new ApiRequest.MessageGet(bySequence ? sequence : 0, "", "", since, false, batchOfOne);
        since = null;
        cancelRetry.run();
        cancelRetry = session.requireConnection().schedule(session.timeoutMicros(), this::requestNext);
        session.requireConnection().publish(subject, inbox, Headers.NONE, RequestWriter.write(get));
    }

    private void onMessage(CliConnection.Message message) {
        String status = message.headers().get("Status");
        if (status.isEmpty()) {
            sequence++;
            String storedSubject = message.headers().get("Nats-Subject");
            listener.accept(new CliConnection.Message(
                    message.headers(), message.payload(), storedSubject, "", message.elapsedMicros()));
        } else if (status.equals("204")) {
            requestNext();
        } else {
            onCaughtUp.run();
            cancelRetry.run();
            cancelRetry = session.requireConnection().schedule(RETRY_DELAY_MICROS, this::requestNext);
        }
    }
}
