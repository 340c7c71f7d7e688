package wavetank.core.stream;

import it.unimi.dsi.fastutil.objects.Object2IntOpenHashMap;
import java.util.HashSet;
import java.util.Set;
import wavetank.core.api.common.Headers;

/**
 * Messages on their way into a store: those that a leader has proposed and not applied yet (NATS {@code mset.inflight}), or those of a batch that is being looked at. What
 * comes after them must not rely on what the store says of their subjects.
 */
final class InflightMessages {
    private final Object2IntOpenHashMap<String> subjects = new Object2IntOpenHashMap<>(1);

    /** Subjects that one of them expects to have a certain last sequence. */
    private final Set<String> expectedSubjects = new HashSet<>();

    private final Set<String> ids = new HashSet<>();

    /** Subjects of which the newest one waits to be published under another. */
    private final Set<String> scheduledSubjects = new HashSet<>();

    private long messages;
    private long bytes;

    void add(String subject, Headers headers, int size) {
        messages++;
        bytes += size;
        subjects.addTo(subject, 1);
        if (!headers.isEmpty()) {
            ids.add(headers.get(PublishValidator.MSG_ID));
            expectedSubjects.add(PublishValidator.expectedSubject(subject, headers));
        }
        if (MessageScheduler.hasSchedule(headers)) {
            scheduledSubjects.add(subject);
        } else {
            scheduledSubjects.remove(subject);
        }
    }

    /** One of them is applied, or another one like it. */
    void remove(String subject, Headers headers, int size) {
        int count = subjects.getInt(subject);
        if (count == 0) {
            return;
        }
        if (count == 1) {
            subjects.removeInt(subject);
            scheduledSubjects.remove(subject);
        } else {
            subjects.put(subject, count - 1);
        }
        messages--;
        bytes -= size;
        if (!headers.isEmpty()) {
            ids.remove(headers.get(PublishValidator.MSG_ID));
            expectedSubjects.remove(PublishValidator.expectedSubject(subject, headers));
        }
    }

    long messages() {
        return messages;
    }

    long bytes() {
        return bytes;
    }

    int countFor(String subject) {
        return subjects.getInt(subject);
    }

    /** Whether one of them expects that subject to have a certain last sequence. */
    boolean hasExpectationOn(String subject) {
        return expectedSubjects.contains(subject);
    }

    boolean hasSchedule(String subject) {
        return scheduledSubjects.contains(subject);
    }

    boolean hasId(String id) {
        return !id.isEmpty() && ids.contains(id);
    }
}
