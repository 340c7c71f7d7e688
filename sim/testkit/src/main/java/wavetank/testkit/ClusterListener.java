package wavetank.testkit;

import java.time.Duration;
import wavetank.core.api.Advisory;

/**
 * Observes the events of a cluster. Override the methods of interest and pass the listener to
 * {@link Cluster#addListener}:
 *
 * <pre>{@code
 * List<ElectionEvent> elections = new ArrayList<>();
 * cluster.addListener(new ClusterListener() {
 *     public void onElection(ElectionEvent election) {
 *         elections.add(election);
 *     }
 * });
 * }</pre>
 *
 * <p>The methods run in the test's thread, during the call that advances time. Listening does not affect the simulation.
 * A listener may inspect the cluster but not change it. If it throws an unchecked exception or an
 * {@link AssertionError}, a wait ends early, and the cluster call that is in progress throws it.
 */
public interface ClusterListener {
    /**
     * Called when the meta group or a replicated stream or consumer has elected a leader.
     *
     * @param election the group, leader and term
     */
    default void onElection(ElectionEvent election) {}

    /**
     * Called once for each JetStream advisory ({@code $JS.EVENT.>}) that a server emits, even if no client could receive
     * it. Use {@code instanceof} with the records nested in {@code wavetank.core.api.Advisory}, such as
     * {@code StreamLeaderElected}, {@code StreamQuorumLost}, {@code ConsumerLeaderElected}, {@code MaxDeliver} and
     * {@code ServerRemoved}.
     *
     * @param time virtual time, on the scale of {@link Cluster#now()}
     * @param account the account that the advisory concerns; {@code $SYS} for servers and the meta group
     * @param advisory the advisory
     */
    default void onAdvisory(Duration time, String account, Advisory advisory) {}

    /**
     * Called with a line of text for each action, election, peer change and end of a fault, such as
     * {@code ORDERS: n2 elected leader, term 2}. The wording is meant for people and can change.
     *
     * @param time virtual time, on the scale of {@link Cluster#now()}
     * @param line the text, without a line break
     */
    default void onLogLine(Duration time, String line) {}
}
