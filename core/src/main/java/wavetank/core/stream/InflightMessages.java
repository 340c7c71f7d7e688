package wavetank.core.stream;

import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.util.HashSet;
import java.util.Set;
import wavetank.core.api.common.Headers;

/**
 * A summary of messages that are not yet stored: those that the leader has proposed but not applied (NATS
 * {@code mset.inflight}), or the earlier messages of a batch being validated. The store's state for their subjects is
 * out of date.
 */
final class InflightMessages {
    private final Object2IntOpenHashMap<String> countBySubject = new Object2IntOpenHashMap<>(1);

    /** Subjects for which an in-flight message expects a particular last sequence. */
    private final Set<String> subjectsWithExpectedSeq = new HashSet<>();

    private final Set<String> ids = new HashSet<>();

    /** Subjects whose newest in-flight message defines a message schedule ({@code Nats-Schedule} header). */
    private final Set<String> scheduledSubjects = new HashSet<>();

    private long messages;
    private long bytes;

    void add(String subject, Headers headers, int size) {
        messages++;
        bytes += size;
        countBySubject.addTo(subject, 1);
        if (!headers.isEmpty()) {
            ids.add(headers.get(PublishValidator.MSG_ID));
            subjectsWithExpectedSeq.add(PublishValidator.subjectOfExpectedSeq(subject, headers));
        }
        if (MessageScheduler.hasSchedule(headers)) {
            scheduledSubjects.add(subject);
        } else {
            scheduledSubjects.remove(subject);
        }
    }

    /** Removes an applied message. Does nothing if no message on its subject is in flight. */
    void remove(String subject, Headers headers, int size) {
        int count = countBySubject.getInt(subject);
        if (count == 0) {
            return;
        }
        if (count == 1) {
            countBySubject.removeInt(subject);
            scheduledSubjects.remove(subject);
        } else {
            countBySubject.put(subject, count - 1);
        }
        messages--;
        bytes -= size;
        if (!headers.isEmpty()) {
            ids.remove(headers.get(PublishValidator.MSG_ID));
            subjectsWithExpectedSeq.remove(PublishValidator.subjectOfExpectedSeq(subject, headers));
        }
    }

    long messages() {
        return messages;
    }

    long bytes() {
        return bytes;
    }

    int countFor(String subject) {
        return countBySubject.getInt(subject);
    }

    /** Returns whether an in-flight message expects a particular last sequence on the subject. */
    boolean hasExpectedSeqFor(String subject) {
        return subjectsWithExpectedSeq.contains(subject);
    }

    boolean hasSchedule(String subject) {
        return scheduledSubjects.contains(subject);
    }

    boolean hasId(String id) {
        return !id.isEmpty() && ids.contains(id);
    }
}
