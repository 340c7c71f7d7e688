package wavetank.core.consumer;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;
import static wavetank.core.kernel.Micros.NEVER;

import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.DigitParser;
import wavetank.core.api.common.Headers;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.core.api.consumer.SequenceInfo;
import wavetank.core.kernel.RandomStream;
import wavetank.core.stream.store.PurgeResult;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * The delivery loop of a consumer leader (NATS {@code loopAndGatherMsgs}). It delivers messages to pull requests or to
 * the push subject, handles acknowledgments, and submits state changes to its {@link ConsumerNode}. An instance lives
 * for one term of leadership.
 */
final class ConsumerLeader implements StatusMessages.Position, InactivityTimer.ActivitySource {
    /** Maximum message size in bytes for a stream that configures no limit (NATS {@code MAX_PAYLOAD_SIZE}). */
    private static final int DEFAULT_MAX_MESSAGE_BYTES = 1 << 20;

    private static final long JITTER_MIN = 100 * MILLISECOND;
    private static final long JITTER_RANGE = 900 * MILLISECOND;

    /** A message matched with its recipient. {@code request} is null for a push consumer. */
    private record PreparedDelivery(
            PendingMessages.NextMessage next, Delivery delivery, @Nullable PullRequest request) {}

    private final ConsumerNode node;
    private final ServerContext env;
    private final StreamStore store;
    private final StatusMessages statusMessages;
    private final PullRequestHandler pulls;
    private final PendingMessages pending;
    private final UncommittedDeliveries uncommittedDeliveries = new UncommittedDeliveries();
    private final InactivityTimer inactivityTimer = new InactivityTimer();
    private final AckHandler ackHandler;

    private ConsumerConfig config;
    private @Nullable PushTarget pushTarget;
    private @Nullable DeliveryRateLimiter rateLimiter;
    private @Nullable ReplayPacer replayPacer;

    /** The delivery delayed by the rate limit or the replay policy, if any. */
    private @Nullable PreparedDelivery delayed;

    private long delayedUntil;
    private long pausedUntil;
    private long timerAt = NEVER;
    private boolean delivering;
    private boolean stopped;

    ConsumerLeader(
            ConsumerNode node, ServerContext env, StreamStore store, ConsumerConfig config, List<String> filters) {
        this.node = node;
        this.env = env;
        this.store = store;
        this.config = config;
        this.statusMessages = new StatusMessages(node.stream(), node.name(), this);
        this.pending = new PendingMessages(store, config, filters, node);
        this.pulls = new PullRequestHandler(node, env, statusMessages, pending, uncommittedDeliveries);
        this.ackHandler = new AckHandler(node, pending, env.outbox());
    }

    // ---- lifecycle

    /** Resumes from the replicated state, or starts at the given start sequence if it is non-null. */
    void start(ConsumerState state, @Nullable StartSequence start) {
        pending.restore(state, env.now());
        if (start != null) {
            pending.startAt(start);
        }
        if (config.replayPolicy() == ReplayPolicy.ORIGINAL) {
            replayPacer = new ReplayPacer(store.lastSeq());
        }
        configureRateLimit();
        configurePushTarget();
        pausedUntil = pauseDeadline(config);
        inactivityTimer.start(inactiveThreshold(), env.now());
    }

    /** Stops delivering after leadership is lost. */
    void stop() {
        stopped = true;
        PushTarget target = pushTarget;
        if (target != null) {
            target.close();
        }
    }

    /** Applies a configuration update (NATS {@code updateConfig}). */
    void update(ConsumerConfig newConfig, List<String> newFilters) {
        ConsumerConfig oldConfig = config;
        config = newConfig;
        pending.update(newConfig, newFilters, env.now());
        pulls.update(newConfig);
        if (oldConfig.rateLimitBps() != newConfig.rateLimitBps()) {
            configureRateLimit();
        }
        PushTarget target = pushTarget;
        boolean targetChanged = target != null && !target.matches(newConfig);
        if (target != null && targetChanged) {
            target.close();
            pending.expireAll(env.now());
            configurePushTarget();
        }
        if (oldConfig.inactiveThresholdNanos() != newConfig.inactiveThresholdNanos()) {
            inactivityTimer.start(inactiveThreshold(), env.now());
        }
        if (pauseDeadline(oldConfig) != pauseDeadline(newConfig)) {
            pausedUntil = pauseDeadline(newConfig);
            node.onPauseChanged();
        }
        if (targetChanged || oldConfig.maxAckPending() != newConfig.maxAckPending()) {
            deliverAvailable();
        } else {
            armTimer();
        }
    }

    private void configureRateLimit() {
        int maxMsgSize = store.config().maxMsgSize();
        rateLimiter = config.rateLimitBps() > 0
                ? new DeliveryRateLimiter(
                        config.rateLimitBps(), maxMsgSize > 0 ? maxMsgSize : DEFAULT_MAX_MESSAGE_BYTES)
                : null;
    }

    private void configurePushTarget() {
        pushTarget =
                config.isPull() ? null : new PushTarget(env, node, config, statusMessages, this::onInterestChanged);
    }

    /** Returns the pause deadline in virtual µs, or 0 if there is none. */
    private long pauseDeadline(ConsumerConfig consumerConfig) {
        return consumerConfig.pauseDeadline().equals(ApiTime.ZERO)
                ? 0
                : env.clock().virtualTimeOf(consumerConfig.pauseDeadline());
    }

    boolean isPaused() {
        return pausedUntil > env.now();
    }

    // ---- delivery

    /** Delivers messages until none is available or no recipient can accept one. */
    void deliverAvailable() {
        if (delivering) {
            return;
        }
        delivering = true;
        while (!stopped && delayed == null && canDeliver() && deliverNext()) {}
        delivering = false;
        if (!stopped) {
            onIdle();
        }
    }

    private boolean canDeliver() {
        PushTarget target = pushTarget;
        return !isPaused() && (target == null ? !pulls.isEmpty() : target.canAcceptMore());
    }

    /** Ends no-wait pull requests and re-arms the timer once nothing more can be delivered. */
    private void onIdle() {
        ReplayPacer pacer = replayPacer;
        if (pacer != null) {
            pacer.onIdle(pending.lastStreamSeq() + 1);
        }
        if (delayed == null) {
            pulls.sweep(!pending.isFull());
        }
        armTimer();
    }

    private boolean deliverNext() {
        PendingMessages.NextMessage next = pending.next();
        if (next == null) {
            return false;
        }
        Delivery delivery = buildDelivery(next);
        PullRequest request = null;
        if (config.isPull()) {
            request = pulls.next(delivery.size());
            if (request == null) {
                pending.requeue(next);
                return false;
            }
        }
        if (config.priorityPolicy().equals(PullQueue.PINNED)) {
            delivery = delivery.withHeader("Nats-Pin-Id", pulls.pinId());
        }
        PreparedDelivery prepared = new PreparedDelivery(next, delivery, request);
        long delay = computeDelay(prepared);
        if (delay > 0) {
            delayed = prepared;
            delayedUntil = env.now() + delay;
        } else {
            deliver(prepared);
        }
        return true;
    }

    private long computeDelay(PreparedDelivery prepared) {
        ReplayPacer pacer = replayPacer;
        DeliveryRateLimiter limiter = rateLimiter;
        long delay = pacer == null ? 0 : pacer.delay(prepared.next().message().timeMicros());
        return limiter == null
                ? delay
                : delay + limiter.reserve(env.now() + delay, prepared.delivery().size());
    }

    private Delivery buildDelivery(PendingMessages.NextMessage next) {
        StoredMessage message = next.message();
        long consumerSeq = pending.lastConsumerSeq() + 1;
        String ackSubject = Delivery.ackSubject(
                node.stream(),
                node.name(),
                next.count(),
                message.seq(),
                consumerSeq,
                env.clock().instant(message.timeMicros()),
                pending.numPending());
        Delivery delivery = new Delivery(
                node.stream(),
                node.name(),
                message.subject(),
                ackSubject,
                message.headers(),
                message.payload(),
                message.seq(),
                consumerSeq,
                next.count());
        return config.headersOnly() ? delivery.withoutPayload() : delivery;
    }

    private void deliver(PreparedDelivery prepared) {
        PushTarget target = pushTarget;
        PullRequest request = prepared.request();
        Inbox to = request != null ? request.reply : target != null ? target.inbox() : Inbox.NONE;
        UncommittedDeliveries.Message message = new UncommittedDeliveries.Message(to, prepared.delivery());
        boolean awaitsQuorum = requiresQuorum();
        if (awaitsQuorum) {
            uncommittedDeliveries.add(message);
        }
        pending.markDelivered(prepared.next(), env.now());
        inactivityTimer.recordActivity(env.now());
        if (!awaitsQuorum) {
            send(message);
        }
        if (request != null) {
            pulls.onServed(request);
        } else if (target != null) {
            target.onSent(prepared.delivery().size(), usesFlowControlAcks() && pending.isFull(), env.now());
        }
    }

    /** Returns whether flow control responses act as acknowledgments. */
    private boolean usesFlowControlAcks() {
        return config.ackPolicy() == AckPolicy.FLOW_CONTROL;
    }

    /**
     * Returns whether the Raft entry that records a delivery must commit before the message is sent. Otherwise, a new
     * leader could be unaware that the message awaits an acknowledgment.
     */
    private boolean requiresQuorum() {
        return node.isReplicated() && config.ackPolicy() != AckPolicy.NONE && !config.flowControl();
    }

    private void send(UncommittedDeliveries.Message message) {
        // Interest propagates across gateways with a delay, so a pull delivery then counts as delivered even if no
        // subscriber is known.
        boolean isDelivered = env.outbox().deliver(message.to(), message.delivery())
                || config.isPull() && env.outbox().hasGateways();
        if (!isDelivered) {
            pending.markUndelivered(message.delivery().streamSeq());
            PushTarget target = pushTarget;
            if (target != null) {
                target.onDeliveryFailed();
                onInterestChanged();
            } else {
                deliverAvailable();
            }
        }
    }

    /** Sends a message once the Raft entry that records its delivery has committed. */
    void onDeliveryCommitted(long streamSeq) {
        UncommittedDeliveries.Message message = uncommittedDeliveries.release(streamSeq);
        if (message != null) {
            send(message);
            Delivery finalStatus = uncommittedDeliveries.finalStatus(message, statusMessages);
            if (finalStatus != null) {
                pulls.send(message.to(), finalStatus);
            }
        }
    }

    /** Confirms an acknowledgment that has been committed. */
    void onAckCommitted(long streamSeq) {
        ackHandler.onCommitted(streamSeq);
    }

    // ---- client requests

    /** Handles a pull request. An invalid request does not reset the inactivity timer. */
    void onPullRequest(ApiRequest.Next request, Inbox reply) {
        if (pulls.rejectIfInvalid(request, reply)) {
            return;
        }
        if (pulls.enqueue(request, reply)) {
            deliverAvailable();
        }
        inactivityTimer.recordActivity(env.now());
    }

    /** Returns the handler of the waiting pull requests. */
    PullRequestHandler pulls() {
        return pulls;
    }

    /** Handles an acknowledgment and sends a confirmation to {@code reply}, if set. */
    void onAck(Acknowledgment ack, Inbox reply) {
        inactivityTimer.recordActivity(env.now());
        boolean mayDeliverMore = ackHandler.handle(ack, reply, env.now());
        if (ack.kind() == AckKind.NEXT) {
            onPullRequest(ack.next(), reply);
        } else if (mayDeliverMore) {
            deliverAvailable();
        } else {
            armTimer();
        }
    }

    /** Handles a response to a flow control request. */
    void onFlowControl(String subject, Headers headers) {
        PushTarget target = pushTarget;
        FlowControl flow = target == null ? null : target.flowControl();
        if (flow != null && flow.onResponse(subject)) {
            long streamSeq = DigitParser.parse(headers.get("Nats-Last-Stream"), DigitParser.MAX_LONG_DIGITS, 0);
            if (usesFlowControlAcks() && streamSeq > 0) {
                pending.acknowledge(
                        streamSeq,
                        DigitParser.parse(headers.get("Nats-Last-Consumer"), DigitParser.MAX_LONG_DIGITS, 0));
            }
            deliverAvailable();
        }
    }

    /** Unpins the pinned client of the priority group and resumes delivery. */
    void unpin(String group) {
        pulls.unpin(group);
        deliverAvailable();
    }

    /** Schedules a check of whether the deliver subject has a subscriber. */
    private void onInterestChanged() {
        env.scheduler().schedule(0, () -> {
            PushTarget target = pushTarget;
            if (!stopped && target != null && target.refreshInterest()) {
                inactivityTimer.start(inactiveThreshold(), env.now());
                deliverAvailable();
            }
        });
    }

    // ---- stream events

    void onStored(StoredMessage message) {
        pending.onStored(message.seq());
        if (isPushBound() || !pulls.isEmpty()) {
            deliverAvailable();
        }
    }

    void onRemoved(StoredMessage message) {
        pending.onRemoved(message);
    }

    /**
     * Handles a purge. {@code isSingleMatch} is true if the purge removed exactly one message and that message matches
     * the consumer's filters. Such a purge is treated as the deletion of that message.
     */
    void onPurged(String filter, PurgeResult purged, boolean isSingleMatch, ConsumerState state) {
        StoredMessage removedMessage = isSingleMatch ? purged.singleMessage() : null;
        if (purged.singleMessage() == null && purged.count() > 0) {
            pending.recountNumPending();
        }
        if (removedMessage != null) {
            pending.decrementNumPendingIfUndelivered(removedMessage.seq());
        }
        if (pending.onPurged(filter)) {
            state.restore(pending.snapshot());
        }
        if (removedMessage != null) {
            pending.clearStateOfRemovedMessage(removedMessage.seq());
        }
    }

    // ---- timers

    /** Returns the earliest deadline in virtual µs, or {@code NEVER}. */
    private long nextDeadline() {
        PushTarget target = pushTarget;
        long due = Math.min(pending.deadline(), Math.min(pulls.deadline(), inactivityTimer.deadline()));
        due = Math.min(due, target == null ? NEVER : target.heartbeatAt());
        due = Math.min(due, delayed == null ? NEVER : delayedUntil);
        return Math.min(due, isPaused() ? pausedUntil : NEVER);
    }

    private void armTimer() {
        long due = nextDeadline();
        if (!stopped && due < timerAt) {
            timerAt = due;
            long at = due;
            env.scheduler().schedule(Math.max(0, due - env.now()), () -> onTimer(at));
        }
    }

    private void onTimer(long due) {
        if (stopped || due != timerAt) {
            return;
        }
        timerAt = NEVER;
        long now = env.now();
        if (pausedUntil == 0 && nextDeadline() > now) {
            // The deadline moved after the timer was armed.
            armTimer();
            return;
        }
        if (pending.deadline() <= now) {
            pending.checkPending(now);
        }
        pulls.checkPinTimeout();
        pulls.checkDeadlines();
        if (pausedUntil != 0 && pausedUntil <= now) {
            pausedUntil = 0;
            node.onPauseChanged();
        }
        PreparedDelivery delayedDelivery = delayed;
        if (delayedDelivery != null && delayedUntil <= now) {
            delayed = null;
            deliver(delayedDelivery);
        }
        PushTarget target = pushTarget;
        if (target != null) {
            target.sendHeartbeatIfDue(now, usesFlowControlAcks() && pending.size() > 0);
        }
        if (inactivityTimer.checkExpired(now, this)) {
            node.onInactive();
        }
        deliverAvailable();
    }

    /** Returns the inactive threshold in µs. For a pull consumer, it includes a random jitter of 100 ms to 1 s. */
    private long inactiveThreshold() {
        long threshold = config.inactiveThresholdNanos() / NANOS_PER_MICRO;
        if (threshold == 0 || !config.isPull()) {
            return threshold;
        }
        return threshold
                + JITTER_MIN
                + env.random()
                        .below(
                                JITTER_RANGE,
                                RandomStream.TIMER_JITTER,
                                env.server(),
                                node.name().hashCode(),
                                env.now());
    }

    @Override
    public boolean isActive() {
        PushTarget target = pushTarget;
        if (target != null) {
            return target.hasInterest();
        }
        pulls.sweep(true);
        return !pulls.isEmpty();
    }

    @Override
    public long latestAckDeadline() {
        return config.isPull() ? pending.latestAckDeadline() : 0;
    }

    // ---- accessors

    PendingMessages pendingMessages() {
        return pending;
    }

    /**
     * Returns the leader's last delivered consumer and stream sequences, which may be ahead of the replicated state.
     * Consumer info reports these until the start sequence has been committed.
     */
    SequenceInfo position() {
        return new SequenceInfo(lastConsumerSeq(), lastStreamSeq(), ApiTime.ZERO);
    }

    boolean isPushBound() {
        PushTarget target = pushTarget;
        return target != null && target.hasInterest();
    }

    @Override
    public long lastConsumerSeq() {
        return pending.lastConsumerSeq();
    }

    @Override
    public long lastStreamSeq() {
        return pending.lastStreamSeq();
    }

    /**
     * Reloads the replicated state after a reset. The next call to {@link #deliverAvailable} delivers from the new
     * start sequence.
     */
    void onResetCommitted(ConsumerState state) {
        pending.restore(state, env.now());
    }
}
