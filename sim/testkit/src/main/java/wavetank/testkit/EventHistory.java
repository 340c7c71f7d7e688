package wavetank.testkit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import wavetank.sim.harness.context.RunListener;

/**
 * The most recent actions, faults and cluster events, for failure messages. Its size is bounded. Publishes, fetches and
 * acknowledgments are kept separately, so that they cannot displace the fault that explains a failure.
 */
final class EventHistory implements RunListener {
    /**
     * An event.
     *
     * @param number position in the history, from 0
     * @param time µs since the cluster was built
     * @param isAction whether the test caused the event directly
     */
    record Event(long number, long time, String text, boolean isAction) {}

    private static final int MAX_EVENTS = 512;
    private static final int MAX_TRAFFIC_EVENTS = 3;

    private static final List<String> TRAFFIC_PREFIXES = List.of("publish ", "fetch ", "ack ", "nak ", "term ");

    private final Deque<Event> events = new ArrayDeque<>();
    private final Deque<Event> traffic = new ArrayDeque<>();
    private long count;

    @Override
    public void onEntry(long time, String line) {
        add(time, line, true);
    }

    @Override
    public void onClusterEvent(long time, String line) {
        add(time, line, false);
    }

    /** Records the end of a fault. {@link #onEntry} has recorded its start. */
    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {
        if (undone) {
            add(
                    time,
                    "end of " + kind + (servers.isEmpty() ? "" : " " + String.join(", ", servers)) + " (" + id + ")",
                    true);
        }
    }

    private void add(long time, String text, boolean isAction) {
        boolean isTraffic = isTraffic(text);
        Deque<Event> queue = isTraffic ? traffic : events;
        if (queue.size() == (isTraffic ? MAX_TRAFFIC_EVENTS : MAX_EVENTS)) {
            queue.removeFirst();
        }
        queue.addLast(new Event(count++, time, text, isAction));
    }

    private static boolean isTraffic(String text) {
        for (String prefix : TRAFFIC_PREFIXES) {
            if (text.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the number of events so far, including those that are no longer retained. */
    long count() {
        return count;
    }

    /** Returns the retained events, oldest first. */
    List<Event> events() {
        List<Event> all = new ArrayList<>(events);
        all.addAll(traffic);
        all.sort(Comparator.comparingLong(Event::number));
        return all;
    }
}
