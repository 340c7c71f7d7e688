package wavetank.sim.cluster;

import wavetank.sim.cluster.client.ClientObserver;
import wavetank.sim.cluster.raft.RaftObserver;

/**
 * Receives the events of a simulated cluster; implemented by traces, event logs and invariant checkers.
 *
 * <p>An observer must not change the simulation. Times are virtual µs, and servers are identified by index.
 */
public interface ClusterObserver extends RaftObserver, ClientObserver {
    /** An observer that ignores all events. */
    ClusterObserver NONE = new ClusterObserver() {
        @Override
        public boolean observesHeartbeats() {
            return false;
        }
    };
}
