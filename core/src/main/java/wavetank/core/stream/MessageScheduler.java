package wavetank.core.stream;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.subject.Subjects;
import wavetank.core.kernel.Micros;
import wavetank.core.stream.schedule.CronEvaluator;
import wavetank.core.stream.schedule.SchedulePattern;
import wavetank.core.stream.store.StoredMessage;
import wavetank.core.stream.store.StreamStore;

/**
 * Runs message schedules. A schedule is a stored message with a {@code Nats-Schedule} header, whose content is
 * published later on another subject (NATS {@code MsgScheduling}). Every replica tracks the due times. Only the leader
 * publishes, and a header in each published message gives all replicas the next due time.
 */
final class MessageScheduler {
    static final String SCHEDULE_HEADER = "Nats-Schedule";
    private static final String TARGET_HEADER = "Nats-Schedule-Target";
    private static final String SOURCE_HEADER = "Nats-Schedule-Source";
    private static final String TIME_ZONE_HEADER = "Nats-Schedule-Time-Zone";
    private static final String TTL_HEADER = "Nats-Schedule-TTL";
    private static final String ROLLUP_HEADER = "Nats-Schedule-Rollup";

    /** Header, set on each published message, that holds the subject of the schedule that produced it. */
    private static final String SCHEDULER_HEADER = "Nats-Scheduler";

    private static final String NEXT_HEADER = "Nats-Schedule-Next";
    private static final String PURGE = "purge";

    private static final long MIN_DELAY = Micros.SECOND / 4;

    private final ServerContext env;
    private final StreamStore store;
    private final CronEvaluator cron;
    private final Consumer<PublishRequest> publisher;

    /** Due time by schedule subject, in virtual µs. */
    private final SortedMap<String, Long> dueTimes = new TreeMap<>();

    /**
     * Schedules that have fired but whose message is not yet stored. They fire again after a leader change (NATS
     * {@code clearInflight}).
     */
    private final SortedSet<String> inflight = new TreeSet<>();

    /** Virtual time (µs) of the current timer, or {@link Micros#NEVER}. Timers set for other times are ignored. */
    private long timerAt = Micros.NEVER;

    /** Creates the scheduler and loads the stored schedules. {@code publisher} has an effect only on the leader. */
    MessageScheduler(ServerContext env, StreamStore store, CronEvaluator cron, Consumer<PublishRequest> publisher) {
        this.env = env;
        this.store = store;
        this.cron = cron;
        this.publisher = publisher;
        for (long seq = store.firstSeq(); isEnabled() && seq <= store.lastSeq(); seq++) {
            StoredMessage message = store.get(seq);
            if (message != null) {
                onStored(message);
            }
        }
    }

    private boolean isEnabled() {
        return store.config().allowMsgSchedules();
    }

    void stop() {
        dueTimes.clear();
    }

    // ---- validation

    static @Nullable ApiError validate(StreamConfig config, PublishRequest publish, CronEvaluator cron) {
        Headers headers = publish.headers();
        boolean hasInvalidZone =
                headers.has(TIME_ZONE_HEADER) && !SchedulePattern.isTimeZone(headers.get(TIME_ZONE_HEADER));
        if (headers.get(SCHEDULE_HEADER).isEmpty() && !hasInvalidZone) {
            return null;
        }
        if (!config.allowMsgSchedules()) {
            return ApiErrors.MESSAGE_SCHEDULES_DISABLED;
        }
        if (hasInvalidZone) {
            return ApiErrors.MESSAGE_SCHEDULES_TIME_ZONE_INVALID;
        }
        if (nextFireTime(headers, Instant.EPOCH, cron).isEmpty()) {
            return ApiErrors.MESSAGE_SCHEDULES_PATTERN_INVALID;
        }
        long ttl = MessageTtl.parse(headers, TTL_HEADER);
        if (ttl == MessageTtl.INVALID) {
            return ApiErrors.MESSAGE_SCHEDULES_TTL_INVALID;
        }
        if (!isAllowedRollup(headers.get(ROLLUP_HEADER))) {
            return ApiErrors.MESSAGE_SCHEDULES_ROLLUP_INVALID;
        }
        if (ttl != MessageTtl.UNSET && !config.allowMsgTtl()) {
            return ApiErrors.MESSAGE_TTL_DISABLED;
        }
        String target = headers.get(TARGET_HEADER);
        if (!isOtherStreamSubject(config, target, publish.subject())) {
            return ApiErrors.MESSAGE_SCHEDULES_TARGET_INVALID;
        }
        String source = headers.get(SOURCE_HEADER);
        if (!source.isEmpty() && (source.equals(target) || !isOtherStreamSubject(config, source, publish.subject()))) {
            return ApiErrors.MESSAGE_SCHEDULES_SOURCE_INVALID;
        }
        return isAllowedRollup(PublishValidator.rollup(headers)) ? null : ApiErrors.MESSAGE_SCHEDULES_ROLLUP_INVALID;
    }

    private static boolean isAllowedRollup(String rollup) {
        return rollup.isEmpty() || rollup.equals("sub");
    }

    /**
     * Validates the {@code Nats-Scheduler} and {@code Nats-Schedule-Next} headers of a client's message. A client may
     * set them only to cancel a schedule. The latest message on the schedule's subject (stored, in flight or in the
     * same batch), if there is one, must be a schedule.
     */
    static @Nullable ApiError validateCancellation(
            StreamConfig config,
            PublishRequest publish,
            StreamStore store,
            InflightMessages inflight,
            InflightMessages batch) {
        String next = publish.headers().get(NEXT_HEADER);
        String scheduleSubject = publish.headers().get(SCHEDULER_HEADER);
        if (next.isEmpty() && scheduleSubject.isEmpty()) {
            return null;
        }
        if (!next.equals(PURGE) || scheduleSubject.equals(publish.subject()) || !Subjects.isLiteral(scheduleSubject)) {
            return ApiErrors.MESSAGE_SCHEDULES_SCHEDULER_INVALID;
        }
        if (!config.allowMsgSchedules()) {
            return ApiErrors.MESSAGE_SCHEDULES_DISABLED;
        }
        boolean isCancellable;
        if (batch.countFor(scheduleSubject) > 0) {
            isCancellable = batch.hasSchedule(scheduleSubject);
        } else if (inflight.countFor(scheduleSubject) > 0) {
            isCancellable = inflight.hasSchedule(scheduleSubject);
        } else {
            StoredMessage lastMessage = store.get(store.lastSeqOf(scheduleSubject));
            isCancellable = lastMessage == null || hasSchedule(lastMessage.headers());
        }
        return isCancellable ? null : ApiErrors.MESSAGE_SCHEDULES_SCHEDULER_INVALID;
    }

    /** Returns whether the headers define a schedule. */
    static boolean hasSchedule(Headers headers) {
        return !headers.get(SCHEDULE_HEADER).isEmpty();
    }

    private static Optional<Instant> nextFireTime(Headers scheduleHeaders, Instant from, CronEvaluator cron) {
        return SchedulePattern.next(
                scheduleHeaders.get(SCHEDULE_HEADER), scheduleHeaders.get(TIME_ZONE_HEADER), from, cron);
    }

    /** Returns whether the subject is a literal subject of the stream other than the schedule's own. */
    private static boolean isOtherStreamSubject(StreamConfig config, String subject, String ownSubject) {
        return !subject.equals(ownSubject)
                && Subjects.isLiteral(subject)
                && Subjects.matchesAny(config.subjects(), subject);
    }

    /** Adds a subject rollup to a schedule so that it replaces earlier messages on its subject. */
    static PublishRequest withImplicitRollup(PublishRequest publish) {
        Headers headers = publish.headers();
        boolean needsRollupHeader = !headers.get(SCHEDULE_HEADER).isEmpty()
                && headers.get(PublishValidator.ROLLUP).isEmpty();
        return needsRollupHeader
                ? publish.withContent(headers.with(PublishValidator.ROLLUP, "sub"), publish.payload())
                : publish;
    }

    // ---- active schedules

    /**
     * Updates the schedules for a stored message. Returns the subject of a finished schedule that must now be purged,
     * or an empty string.
     */
    String onStored(StoredMessage message) {
        if (!isEnabled()) {
            return "";
        }
        String pattern = message.headers().get(SCHEDULE_HEADER);
        String next = message.headers().get(NEXT_HEADER);
        String scheduleSubject = message.headers().get(SCHEDULER_HEADER);
        boolean isFinished = next.equals(PURGE);
        boolean isChanged = unschedule(isFinished ? scheduleSubject : message.subject());
        if (!pattern.isEmpty()) {
            Instant storedAt = env.clock().at(message.timeMicros() - env.clock().skewMicros());
            nextFireTime(message.headers(), storedAt, cron)
                    .ifPresent(time -> dueTimes.put(message.subject(), toVirtualTime(time)));
            isChanged = true;
        } else if (!next.isEmpty() && !isFinished && dueTimes.containsKey(scheduleSubject)) {
            dueTimes.put(scheduleSubject, toVirtualTime(Instant.parse(next)));
            inflight.remove(scheduleSubject);
            isChanged = true;
        }
        if (isChanged) {
            arm();
        }
        return isFinished ? scheduleSubject : "";
    }

    private boolean unschedule(String subject) {
        inflight.remove(subject);
        return dueTimes.remove(subject) != null;
    }

    /** Allows schedules whose published message was not stored to fire again after a leader change. */
    void onLeadershipChange() {
        inflight.clear();
        arm();
    }

    private long toVirtualTime(Instant time) {
        return env.clock().virtualTimeOf(time);
    }

    private void arm() {
        long earliestDueTime = Micros.NEVER;
        for (Map.Entry<String, Long> entry : dueTimes.entrySet()) {
            earliestDueTime =
                    inflight.contains(entry.getKey()) ? earliestDueTime : Math.min(earliestDueTime, entry.getValue());
        }
        long delay = Math.max(MIN_DELAY, earliestDueTime - env.now());
        // Only an earlier due time replaces the current timer.
        if (earliestDueTime < Micros.NEVER && env.now() + delay < timerAt) {
            long at = env.now() + delay;
            timerAt = at;
            env.scheduler().schedule(delay, () -> onTimer(at));
        }
    }

    private void onTimer(long at) {
        if (at != timerAt) {
            return;
        }
        timerAt = Micros.NEVER;
        for (String subject : dueTimes.keySet().toArray(new String[0])) {
            StoredMessage message = store.get(store.lastSeqOf(subject));
            if (message == null) {
                unschedule(subject);
            } else if (dueTimes.getOrDefault(subject, Micros.NEVER) <= env.now() && inflight.add(subject)) {
                publisher.accept(buildPublish(message));
            }
        }
        arm();
    }

    /** Returns the occurrence after the one that is due. Missed occurrences are skipped. */
    private Optional<Instant> nextOccurrence(StoredMessage schedule) {
        Instant now = env.clock().at(env.now());
        Instant dueTime = env.clock().at(dueTimes.getOrDefault(schedule.subject(), env.now()));
        return nextFireTime(schedule.headers(), dueTime, cron)
                .filter(time -> !time.isBefore(now))
                .or(() -> nextFireTime(schedule.headers(), now, cron));
    }

    /**
     * Builds the message to publish. Its content comes from the last message on the {@link #SOURCE_HEADER} subject, if there
     * is one, and otherwise from the schedule.
     */
    private PublishRequest buildPublish(StoredMessage schedule) {
        Headers scheduleHeaders = schedule.headers();
        String pattern = scheduleHeaders.get(SCHEDULE_HEADER);
        String source = scheduleHeaders.get(SOURCE_HEADER);
        StoredMessage lastSourceMessage = source.isEmpty() ? null : store.get(store.lastSeqOf(source));
        StoredMessage content = lastSourceMessage == null ? schedule : lastSourceMessage;
        Headers headers = Headers.NONE;
        for (Headers.Header header : content.headers().fields()) {
            if (!header.name().matches("Nats-(Schedule.*|Expected-.*|Msg-Id|TTL|Rollup)")) {
                headers = headers.with(header.name(), header.value());
            }
        }
        Optional<Instant> next = SchedulePattern.isOneShot(pattern) ? Optional.empty() : nextOccurrence(schedule);
        headers = headers.with(SCHEDULER_HEADER, schedule.subject())
                .with(NEXT_HEADER, next.map(ApiTime::format).orElse(PURGE));
        if (!scheduleHeaders.get(TTL_HEADER).isEmpty()) {
            headers = headers.with(MessageTtl.HEADER, scheduleHeaders.get(TTL_HEADER));
        }
        if (!scheduleHeaders.get(ROLLUP_HEADER).isEmpty()) {
            headers = headers.with(PublishValidator.ROLLUP, scheduleHeaders.get(ROLLUP_HEADER));
        }
        return new PublishRequest(scheduleHeaders.get(TARGET_HEADER), headers, content.payload(), Inbox.NONE);
    }
}
