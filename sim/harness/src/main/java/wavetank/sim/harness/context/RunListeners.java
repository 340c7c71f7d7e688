package wavetank.sim.harness.context;

import java.util.ArrayList;
import java.util.List;

/** A listener that forwards every notification to a growing list of listeners, in order. */
public final class RunListeners implements RunListener {
    private final List<RunListener> listeners = new ArrayList<>();

    public void add(RunListener listener) {
        listeners.add(listener);
    }

    @Override
    public void onEntry(long time, String line) {
        listeners.forEach(listener -> listener.onEntry(time, line));
    }

    @Override
    public void onClusterEvent(long time, String line) {
        listeners.forEach(listener -> listener.onClusterEvent(time, line));
    }

    @Override
    public void onFault(long time, String id, String kind, List<String> servers, boolean undone) {
        listeners.forEach(listener -> listener.onFault(time, id, kind, servers, undone));
    }
}
