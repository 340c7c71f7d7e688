package wavetank.sim.harness.context;

import java.util.List;

/** A listener for the steps, faults and cluster events of a run. Times are virtual µs since the start of the timeline. */
public interface RunListener {
    /**
     * Called before a step executes, with a line such as {@code kill leader of ORDERS → n1 (F1)}, where {@code F1} is
     * the ID of the injected fault.
     */
    void onEntry(long time, String line);

    /** Called for a notable cluster event, such as an election or a peer change. */
    void onClusterEvent(long time, String line);

    /** Called when a fault is injected or undone. */
    void onFault(long time, String id, String kind, List<String> servers, boolean undone);
}
