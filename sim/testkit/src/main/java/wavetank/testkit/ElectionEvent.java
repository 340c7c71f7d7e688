package wavetank.testkit;

import java.time.Duration;

/**
 * The election of a leader in a Raft group. Streams and consumers with one replica have no elections.
 *
 * @param time virtual time at which the leader took office, on the scale of {@link Cluster#now()}
 * @param group the {@linkplain GroupHandle#groupName() group name}: {@code meta}, {@code ORDERS} or
 *     {@code ORDERS > WORKER}
 * @param leader name of the elected server
 * @param term the Raft term that it won
 */
public record ElectionEvent(Duration time, String group, String leader, long term) {}
