package wavetank.core.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.Delivery;

/** Tests which pull request receives each message and which status the others receive. */
final class PullQueueTest implements PullQueue.Callbacks, StatusMessages.Position {
    private static final int MESSAGE_BYTES = 10;

    private final List<String> statuses = new ArrayList<>();
    private final List<String> unsubscribed = new ArrayList<>();
    private final PullQueue queue = new PullQueue(new StatusMessages("S", "C", this), this);
    private final List<String> pinned = new ArrayList<>();
    private String pin = "";
    private long now;

    private void pull(String client, int batch, long expirySeconds) {
        pull(client, new ApiRequest.Next(batch, expirySeconds * SECOND * NANOS_PER_MICRO, false, 0, 0));
    }

    private void pull(String client, ApiRequest.Next request) {
        queue.add(new PullRequest(new Inbox(0, 0, 0, client), request, now));
    }

    private String nextRecipient() {
        return nextRecipient(0, 0);
    }

    private String nextRecipient(long pending, int ackPending) {
        PullRequest request = queue.next(MESSAGE_BYTES, new PullQueue.DeliveryContext(now, pending, ackPending, pin));
        return request == null ? "none" : request.reply.subject();
    }

    private static ApiRequest.Next requestWith(ApiRequest.Priority priority) {
        return new ApiRequest.Next(1, 0, false, 0, 0, priority);
    }

    private void setPolicy(String policy) {
        ConsumerConfigBuilder config = ConsumerConfig.builder().priorityPolicy(policy);
        queue.update(config.build());
    }

    @Test
    void servesRequestsRoundRobinUntilComplete() {
        pull("a", 2, 0);
        pull("b", 3, 0);
        assertThat(List.of(
                        nextRecipient(),
                        nextRecipient(),
                        nextRecipient(),
                        nextRecipient(),
                        nextRecipient(),
                        nextRecipient()))
                .containsExactly("a", "b", "a", "b", "b", "none");
        assertThat(statuses).isEmpty();
    }

    @Test
    void expiredRequestReceivesTimeoutWithPendingCounts() {
        pull("a", 3, 1);
        assertThat(nextRecipient()).isEqualTo("a");
        now = SECOND;
        queue.sweep(now, false);
        assertThat(statuses).containsExactly("a 408 Request Timeout Nats-Pending-Messages=2 Nats-Pending-Bytes=0");
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void skipsRequestWithoutInterest() {
        pull("a", 1, 0);
        pull("b", 1, 0);
        unsubscribed.add("a");
        assertThat(nextRecipient()).isEqualTo("b");
        assertThat(statuses).isEmpty();
    }

    @Test
    void messageThatIsTooLargeEndsTheRequest() {
        pull("a", new ApiRequest.Next(5, 0, false, MESSAGE_BYTES + 4, 0));
        assertThat(nextRecipient()).isEqualTo("a");
        assertThat(nextRecipient()).isEqualTo("none");
        assertThat(statuses)
                .containsExactly("a 409 Message Size Exceeds MaxBytes Nats-Pending-Messages=4 Nats-Pending-Bytes=4");
    }

    @Test
    void noWaitRequestEndsAtEndOfStream() {
        pull("a", new ApiRequest.Next(5, 0, true, 0, 0));
        pull("b", new ApiRequest.Next(5, SECOND * NANOS_PER_MICRO, true, 0, 0));
        queue.sweep(now, true);
        assertThat(statuses).containsExactly("a 404 No Messages");
        assertThat(queue.numWaiting()).isOne();
    }

    @Test
    void sendsHeartbeatsWhileIdle() {
        pull("a", new ApiRequest.Next(5, 10 * SECOND * NANOS_PER_MICRO, false, 0, SECOND * NANOS_PER_MICRO));
        assertThat(queue.deadline()).isEqualTo(SECOND);
        now = SECOND;
        queue.sweep(now, true);
        assertThat(statuses).containsExactly("a 100 Idle Heartbeat Nats-Last-Consumer=7 Nats-Last-Stream=9");
        assertThat(queue.deadline()).isEqualTo(2 * SECOND);
    }

    @Test
    void servesHigherPriorityFirst() {
        setPolicy(PullQueue.PRIORITIZED);
        pull("five", requestWith(new ApiRequest.Priority(true, "g", 0, 0, "", 5)));
        pull("one", requestWith(new ApiRequest.Priority(true, "g", 0, 0, "", 1)));
        pull("also one", requestWith(new ApiRequest.Priority(true, "g", 0, 0, "", 1)));
        assertThat(List.of(nextRecipient(), nextRecipient(), nextRecipient()))
                .containsExactly("one", "also one", "five");
    }

    @Test
    void overflowRequestWaitsForThreshold() {
        setPolicy(PullQueue.OVERFLOW);
        pull("overflow", requestWith(new ApiRequest.Priority(true, "g", 10, 5, "", 0)));
        assertThat(nextRecipient(9, 4)).isEqualTo("none");
        assertThat(nextRecipient(9, 5)).isEqualTo("overflow");
    }

    @Test
    void servesOnlyPinnedClient() {
        setPolicy(PullQueue.PINNED);
        pull("a", 1, 0);
        pull("b", 1, 0);
        assertThat(nextRecipient()).isEqualTo("a");
        assertThat(pin).isEqualTo("pin of a");
        assertThat(nextRecipient()).isEqualTo("none");
        pull("a", requestWith(new ApiRequest.Priority(true, "g", 0, 0, "pin of a", 0)));
        assertThat(nextRecipient()).isEqualTo("a");
        pull("c", requestWith(new ApiRequest.Priority(true, "g", 0, 0, "pin of c", 0)));
        assertThat(nextRecipient()).isEqualTo("none");
        assertThat(statuses).containsExactly("c 423 Nats-Wrong-Pin-Id Nats-Pending-Messages=1 Nats-Pending-Bytes=0");
    }

    @Test
    void pinnedRequestKeepsPinForWholeBatch() {
        setPolicy(PullQueue.PINNED);
        pull("a", 3, 0);
        pull("b", 3, 0);
        assertThat(List.of(nextRecipient(), nextRecipient())).containsExactly("a", "a");
        pin = "";
        assertThat(List.of(nextRecipient(), nextRecipient())).containsExactly("b", "b");
        assertThat(statuses).containsExactly("a 423 Nats-Wrong-Pin-Id Nats-Pending-Messages=1 Nats-Pending-Bytes=0");
    }

    @Test
    void pinsClientBeforeCheckingItsInterest() {
        setPolicy(PullQueue.PINNED);
        pull("a", 1, 0);
        pull("b", 1, 0);
        unsubscribed.add("a");
        assertThat(nextRecipient()).isEqualTo("b");
        assertThat(pinned).containsExactly("pin of a", "pin of b");
        pin = "";
        pull("a", 1, 0);
        assertThat(nextRecipient()).isEqualTo("none");
        assertThat(pin).isEqualTo("pin of a");
    }

    @Test
    void clearsPinWhenMessageExceedsMaxBytes() {
        setPolicy(PullQueue.PINNED);
        pull("a", new ApiRequest.Next(1, 0, false, MESSAGE_BYTES - 1, 0));
        assertThat(nextRecipient()).isEqualTo("none");
        assertThat(pinned).containsExactly("pin of a");
        assertThat(pin).isEmpty();
    }

    // ---- queue callbacks

    @Override
    public boolean hasInterest(PullRequest request) {
        return !unsubscribed.contains(request.reply.subject());
    }

    @Override
    public void send(Inbox to, Delivery status) {
        StringBuilder text = new StringBuilder(to.subject());
        status.headers().fields().forEach(field -> {
            boolean isStatusLine = field.name().equals("Status") || field.name().equals("Description");
            text.append(' ').append(isStatusLine ? "" : field.name() + "=").append(field.value());
        });
        statuses.add(text.toString());
    }

    @Override
    public boolean deferCompletion(PullRequest request) {
        return false;
    }

    @Override
    public void onRemoved(PullRequest request) {}

    @Override
    public String assignPin(PullRequest request) {
        pin = "pin of " + request.reply.subject();
        pinned.add(pin);
        return pin;
    }

    @Override
    public void clearPin() {
        pin = "";
    }

    @Override
    public long lastConsumerSeq() {
        return 7;
    }

    @Override
    public long lastStreamSeq() {
        return 9;
    }
}
