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
 * What a consumer's leader does as long as it leads: gives messages out to those who ask or listen, and takes what they say (NATS {@code
 * loopAndGatherMsgs}). What the group must know it submits to its node.
 */
final class ConsumerLeader implements StatusMessages.Position, InactivityTimer.ActivitySource {
    /** NATS {@code MAX_PAYLOAD_SIZE}: the largest message of a stream that says nothing else. */
    private static final int DEFAULT_MAX_MESSAGE_BYTES = 1 << 20;

    private static final long JITTER_MIN = 100 * MILLISECOND;
    private static final long JITTER = 900 * MILLISECOND;

    /** A message that has found its client; {@code request}: null for who just listens. */
    private record PreparedDelivery(
            PendingMessages.NextMessage next, Delivery buildDelivery, @Nullable PullRequest request) {}

    private final ConsumerNode node;
    private final ServerContext env;
    private final StreamStore store;
    private final StatusMessages statusMessages;
    private final PullRequestHandler pulls;
    private final PendingMessages pending;
    private final UncommittedDeliveries uncommitted = new UncommittedDeliveries();
    private final InactivityTimer inactivity = new InactivityTimer();
    private final AckHandler acks;

    private ConsumerConfig config;
    private @Nullable PushTarget push;
    private @Nullable DeliveryRateLimiter rateLimiter;
    private @Nullable ReplayPacer replay;

    /** What a rate limit or a replay keeps back, and until when. */
    private @Nullable PreparedDelivery delayed;

    private long delayedUntil;
    private long pausedUntil;
    private long wakeAt = NEVER;
    private boolean running;
    private boolean stopped;

    ConsumerLeader(
            ConsumerNode node, ServerContext env, StreamStore store, ConsumerConfig config, List<String> filters) {
        this.node = node;
        this.env = env;
        this.store = store;
        this.config = config;
        this.statusMessages = new StatusMessages(node.stream(), node.name(), this);
        this.pending = new PendingMessages(store, config, filters, node);
        this.pulls = new PullRequestHandler(node, env, statusMessages, pending, uncommitted);
        this.acks = new AckHandler(node, pending, env.outbox());
    }

    // ---- its time

    /** Goes on where the group is, or begins where {@code start} says. */
    void start(ConsumerState state, @Nullable StartSequence start) {
        pending.restore(state, env.now());
        if (start != null) {
            pending.startAt(start);
        }
        if (config.replayPolicy() == ReplayPolicy.ORIGINAL) {
            replay = new ReplayPacer(store.lastSeq());
        }
        configureRateLimit();
        configurePushTarget();
        pausedUntil = pauseEnd(config);
        inactivity.start(inactiveThreshold(), env.now());
    }

    /** Another leads, or nobody does. */
    void stop() {
        stopped = true;
        PushTarget target = push;
        if (target != null) {
            target.close();
        }
    }

    /** Takes a changed configuration (NATS {@code updateConfig}). */
    void update(ConsumerConfig newConfig, List<String> newFilters) {
        ConsumerConfig old = config;
        config = newConfig;
        pending.update(newConfig, newFilters, env.now());
        pulls.update(newConfig);
        if (old.rateLimitBps() != newConfig.rateLimitBps()) {
            configureRateLimit();
        }
        PushTarget target = push;
        boolean targetChanged = target != null && !target.matches(newConfig);
        if (target != null && targetChanged) {
            target.close();
            pending.expireAll(env.now());
            configurePushTarget();
        }
        if (old.inactiveThresholdNanos() != newConfig.inactiveThresholdNanos()) {
            inactivity.start(inactiveThreshold(), env.now());
        }
        if (pauseEnd(old) != pauseEnd(newConfig)) {
            pausedUntil = pauseEnd(newConfig);
            node.onPauseChanged();
        }
        if (targetChanged || old.maxAckPending() != newConfig.maxAckPending()) {
            deliverAvailable();
        } else {
            arm();
        }
    }

    private void configureRateLimit() {
        int configured = store.config().maxMsgSize();
        rateLimiter = config.rateLimitBps() > 0
                ? new DeliveryRateLimiter(
                        config.rateLimitBps(), configured > 0 ? configured : DEFAULT_MAX_MESSAGE_BYTES)
                : null;
    }

    private void configurePushTarget() {
        push = config.isPull() ? null : new PushTarget(env, node, config, statusMessages, this::onInterestChanged);
    }

    /** Virtual µs; 0 when it does not pause. */
    private long pauseEnd(ConsumerConfig consumerConfig) {
        return consumerConfig.pauseEnd().equals(ApiTime.ZERO)
                ? 0
                : env.clock().virtualTimeOf(consumerConfig.pauseEnd());
    }

    boolean isPaused() {
        return pausedUntil > env.now();
    }

    // ---- giving out

    /** Gives out all that somebody wants and may have now. */
    void deliverAvailable() {
        if (running) {
            return;
        }
        running = true;
        while (!stopped && delayed == null && canDeliver() && deliverNext()) {}
        running = false;
        if (!stopped) {
            onIdle();
        }
    }

    private boolean canDeliver() {
        PushTarget target = push;
        return !isPaused() && (target == null ? !pulls.isEmpty() : target.canAcceptMore());
    }

    /** Nothing more can be given out now: those who do not want to wait are told. */
    private void onIdle() {
        ReplayPacer pacer = replay;
        if (pacer != null) {
            pacer.onIdle(pending.lastStreamSeq() + 1);
        }
        if (delayed == null) {
            pulls.sweep(!pending.isFull());
        }
        arm();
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
        ReplayPacer pacer = replay;
        DeliveryRateLimiter limit = rateLimiter;
        long delay = pacer == null ? 0 : pacer.delay(prepared.next().message().timeMicros());
        return limit == null
                ? delay
                : delay
                        + limit.reserve(
                                env.now() + delay, prepared.buildDelivery().size());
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
        Delivery full = new Delivery(
                node.stream(),
                node.name(),
                message.subject(),
                ackSubject,
                message.headers(),
                message.payload(),
                message.seq(),
                consumerSeq,
                next.count());
        return config.headersOnly() ? full.withoutPayload() : full;
    }

    private void deliver(PreparedDelivery prepared) {
        PushTarget target = push;
        PullRequest request = prepared.request();
        Inbox to = request != null ? request.reply : target != null ? target.inbox() : Inbox.NONE;
        UncommittedDeliveries.Message message = new UncommittedDeliveries.Message(to, prepared.buildDelivery());
        boolean awaitsQuorum = requiresQuorum();
        if (awaitsQuorum) {
            uncommitted.add(message);
        }
        pending.markDelivered(prepared.next(), env.now());
        inactivity.recordActivity(env.now());
        if (!awaitsQuorum) {
            send(message);
        }
        if (request != null) {
            pulls.onServed(request);
        } else if (target != null) {
            target.onSent(prepared.buildDelivery().size(), usesFlowControlAcks() && pending.isFull(), env.now());
        }
    }

    /** Whether answers to flow control acknowledge messages. */
    private boolean usesFlowControlAcks() {
        return config.ackPolicy() == AckPolicy.FLOW_CONTROL;
    }

    /** Otherwise another leader might not know of the message, and would not wait for its acknowledgment. */
    private boolean requiresQuorum() {
        return node.isReplicated() && config.ackPolicy() != AckPolicy.NONE && !config.flowControl();
    }

    private void send(UncommittedDeliveries.Message message) {
        // What may go to another cluster is sent there, and counts as delivered.
        boolean isDelivered = env.outbox().deliver(message.to(), message.delivery())
                || config.isPull() && env.outbox().hasGateways();
        if (!isDelivered) {
            pending.markUndelivered(message.delivery().streamSeq());
            PushTarget target = push;
            if (target != null) {
                target.onDeliveryFailed();
                onInterestChanged();
            } else {
                deliverAvailable();
            }
        }
    }

    /** A quorum knows that the message is given out. */
    void onDeliveryCommitted(long streamSeq) {
        UncommittedDeliveries.Message message = uncommitted.release(streamSeq);
        if (message != null) {
            send(message);
            Delivery finalStatus = uncommitted.finalStatus(message, statusMessages);
            if (finalStatus != null) {
                pulls.send(message.to(), finalStatus);
            }
        }
    }

    /** A quorum knows of an acknowledgment. */
    void onAckCommitted(long streamSeq) {
        acks.onCommitted(streamSeq);
    }

    // ---- what clients say

    /** A client asks for messages. What is refused does not keep the consumer alive. */
    void onNext(ApiRequest.Next request, Inbox reply) {
        if (pulls.rejectIfInvalid(request, reply)) {
            return;
        }
        if (pulls.enqueue(request, reply)) {
            deliverAvailable();
        }
        inactivity.recordActivity(env.now());
    }

    /** Those who wait for messages. */
    PullRequestHandler pulls() {
        return pulls;
    }

    /** A client says something about a message that it got; {@code reply}: it wants to know that it counts. */
    void onAck(Acknowledgment ackSubject, Inbox reply) {
        inactivity.recordActivity(env.now());
        boolean mayUnblock = acks.handle(ackSubject, reply, env.now());
        if (ackSubject.kind() == AckKind.NEXT) {
            onNext(ackSubject.next(), reply);
        } else if (mayUnblock) {
            deliverAvailable();
        } else {
            arm();
        }
    }

    /** A client has answered a flow-control request. */
    void onFlowControl(String subject, Headers headers) {
        PushTarget target = push;
        FlowControl flow = target == null ? null : target.flow();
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

    /** Gives the consumer free for others than the client of that group that has it for itself. */
    void unpin(String group) {
        pulls.unpin(group);
        deliverAvailable();
    }

    /** Somebody may have begun to listen, or ceased to. */
    private void onInterestChanged() {
        env.scheduler().schedule(0, () -> {
            PushTarget target = push;
            if (!stopped && target != null && target.refreshInterest()) {
                inactivity.start(inactiveThreshold(), env.now());
                deliverAvailable();
            }
        });
    }

    // ---- what happens to the stream

    void onStored(StoredMessage message) {
        pending.onStored(message.seq());
        if (isPushBound() || !pulls.isEmpty()) {
            deliverAvailable();
        }
    }

    void onRemoved(StoredMessage message) {
        pending.onRemoved(message);
    }

    /** {@code isNotified}: of the only message that has gone, the consumer hears as of one that goes by itself. */
    void onPurged(String filter, PurgeResult purged, boolean isNotified, ConsumerState state) {
        StoredMessage single = isNotified ? purged.singleMessage() : null;
        if (purged.singleMessage() == null && purged.count() > 0) {
            pending.recount();
        }
        if (single != null) {
            pending.discountRemoved(single.seq());
        }
        if (pending.onPurged(filter)) {
            state.restore(pending.snapshot());
        }
        if (single != null) {
            pending.releaseRemoved(single.seq());
        }
    }

    // ---- time

    /** When there is something to do, or never. */
    private long nextDeadline() {
        PushTarget target = push;
        long due = Math.min(pending.deadline(), Math.min(pulls.deadline(), inactivity.deadline()));
        due = Math.min(due, target == null ? NEVER : target.heartbeatAt());
        due = Math.min(due, delayed == null ? NEVER : delayedUntil);
        return Math.min(due, isPaused() ? pausedUntil : NEVER);
    }

    private void arm() {
        long due = nextDeadline();
        if (!stopped && due < wakeAt) {
            wakeAt = due;
            long at = due;
            env.scheduler().schedule(Math.max(0, due - env.now()), () -> onTimer(at));
        }
    }

    private void onTimer(long due) {
        if (stopped || due != wakeAt) {
            return;
        }
        wakeAt = NEVER;
        long now = env.now();
        if (pausedUntil == 0 && nextDeadline() > now) {
            // Something has come meanwhile, and what there was to do is later.
            arm();
            return;
        }
        if (pending.deadline() <= now) {
            pending.checkPending(now);
        }
        pulls.checkPin();
        pulls.checkDeadlines();
        if (pausedUntil != 0 && pausedUntil <= now) {
            pausedUntil = 0;
            node.onPauseChanged();
        }
        PreparedDelivery ready = delayed;
        if (ready != null && delayedUntil <= now) {
            delayed = null;
            deliver(ready);
        }
        PushTarget target = push;
        if (target != null) {
            target.sendHeartbeatIfDue(now, usesFlowControlAcks() && pending.size() > 0);
        }
        if (inactivity.checkExpired(now, this)) {
            node.onInactive();
        }
        deliverAvailable();
    }

    /** Pull consumers get a little more. */
    private long inactiveThreshold() {
        long configured = config.inactiveThresholdNanos() / NANOS_PER_MICRO;
        if (configured == 0 || !config.isPull()) {
            return configured;
        }
        return configured
                + JITTER_MIN
                + env.random()
                        .below(
                                JITTER,
                                RandomStream.TICKER,
                                env.server(),
                                node.name().hashCode(),
                                env.now());
    }

    @Override
    public boolean isActive() {
        PushTarget target = push;
        if (target != null) {
            return target.hasInterest();
        }
        pulls.sweep(true);
        return !pulls.isEmpty();
    }

    @Override
    public long busyUntil() {
        return config.isPull() ? pending.busyUntil() : 0;
    }

    // ---- what there is to see

    PendingMessages pendingMessages() {
        return pending;
    }

    /** Where it is, as long as the group does not know that it has begun. */
    SequenceInfo position() {
        return new SequenceInfo(lastConsumerSeq(), lastStreamSeq(), ApiTime.ZERO);
    }

    boolean isPushBound() {
        PushTarget target = push;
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

    /** The consumer begins again where the group now is; {@link #deliverAvailable} gives out from there. */
    void onResetCommitted(ConsumerState state) {
        pending.restore(state, env.now());
    }
}
