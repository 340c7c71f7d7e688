package wavetank.sim.natscli.client;

import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.kernel.Micros;
import wavetank.sim.json.RequestWriter;

/** Messages of a stream without a consumer, got one by one. Where there is none yet, the real tool asks again at once, this one a little later. */
public final class DirectGetReader {
    private static final long RETRY_DELAY_MICROS = Micros.SECOND / 10;

    /**
     * Where it begins.
     *
     * @param since of the first message, if that is how it is found; all others are found by sequence
     * @param lastForSubjects the last message of each of these subjects up to that sequence; empty: all messages from there on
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

    /** @param onCaughtUp is told when there is no message to get for now */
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
