package wavetank.sim.natscli.client;

import java.util.function.Consumer;
import java.util.regex.Pattern;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.kernel.Micros;
import wavetank.sim.json.RequestWriter;

/**
 * A continuous subscription to a pull consumer (nats.go {@code Consume}). It sends a new pull request when half of the
 * batch has arrived, when a request expires, and after two missed heartbeats.
 */
public final class PullSubscription {
    /** Status descriptions after which no pull request can succeed. */
    private static final Pattern TERMINAL_STATUS = Pattern.compile("Consumer Deleted|Consumer is push based|Exceeded");

    private static final int BATCH_SIZE = 500;
    private static final long HEARTBEAT_MICROS = 15 * Micros.SECOND;
    private static final long EXPIRES_MICROS = 2 * HEARTBEAT_MICROS;

    private final CliSession session;
    private final String subject;
    private final String inbox;
    private final Consumer<CliConnection.Message> listener;
    private Runnable unsubscribe = () -> {};
    private Runnable cancelWatchdog = () -> {};
    private boolean sawActivity;
    private int outstandingMessages;
    private Runnable onHeartbeatsMissed = this::restartPull;

    public PullSubscription(
            CliSession session,
            JsmClient api,
            String stream,
            String consumer,
            Consumer<CliConnection.Message> listener) {
        this.session = session;
        this.subject = api.apiSubject("CONSUMER.MSG.NEXT." + stream + "." + consumer);
        this.inbox = session.newInbox();
        this.listener = listener;
    }

    /** Sets the action to run after two missed heartbeats. The default sends a new pull request. */
    PullSubscription onHeartbeatsMissed(Runnable action) {
        onHeartbeatsMissed = action;
        return this;
    }

    public void start() {
        unsubscribe = session.requireConnection().subscribe(inbox, "", this::onMessage);
        restartPull();
        scheduleWatchdog();
    }

    public void stop() {
        cancelWatchdog.run();
        unsubscribe.run();
    }

    /** Abandons the outstanding pull requests and requests a full batch. */
    public void restartPull() {
        outstandingMessages = 0;
        sendPullRequest();
    }

    private void sendPullRequest() {
        long expiresNanos = EXPIRES_MICROS * Micros.NANOS_PER_MICRO;
        long heartbeatNanos = HEARTBEAT_MICROS * Micros.NANOS_PER_MICRO;
        ApiRequest request =
                new ApiRequest.Next(BATCH_SIZE - outstandingMessages, expiresNanos, false, 0, heartbeatNanos);
        outstandingMessages = BATCH_SIZE;
        session.requireConnection().publish(subject, inbox, Headers.NONE, RequestWriter.write(request));
    }

    private void scheduleWatchdog() {
        sawActivity = false;
        cancelWatchdog = session.requireConnection().schedule(2 * HEARTBEAT_MICROS, () -> {
            boolean timedOut = !sawActivity;
            scheduleWatchdog();
            if (timedOut) {
                onHeartbeatsMissed.run();
            }
        });
    }

    private void onMessage(CliConnection.Message message) {
        sawActivity = true;
        String status = message.headers().get("Status");
        if (TERMINAL_STATUS.matcher(message.headers().get("Description")).lookingAt()) {
            stop();
            return;
        }
        if (status.isEmpty()) {
            outstandingMessages--;
            listener.accept(message);
        } else if (!status.equals("100")) {
            String unfulfilled = message.headers().get("Nats-Pending-Messages");
            outstandingMessages = unfulfilled.matches("\\d{1,9}")
                    ? Math.max(0, outstandingMessages - Integer.parseInt(unfulfilled))
                    : 0;
        }
        if (outstandingMessages <= BATCH_SIZE / 2) {
            sendPullRequest();
        }
    }
}
