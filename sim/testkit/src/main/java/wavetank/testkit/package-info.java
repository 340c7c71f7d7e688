/**
 * A test kit for stating and checking properties of a NATS JetStream cluster. The cluster is simulated in the test's own
 * thread, in virtual time, and behaves identically for the same seed and the same calls.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().servers(5).seed(42).build();
 * StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
 * long sequence = cluster.publish("orders.new", new byte[16]).sequence();
 *
 * cluster.kill(orders.leader().orElseThrow());
 * cluster.runUntil(() -> orders.leader().isPresent(), Duration.ofSeconds(30));
 *
 * cluster.healAndSettle();
 * ClusterAssertions.assertThat(cluster).hasNoLostMessages().hasConverged();
 * }</pre>
 *
 * <h2>Where to start</h2>
 *
 * <ul>
 *   <li>{@link wavetank.testkit.Cluster} controls time, servers and faults. Its description explains the rules that all
 *       calls follow. {@link wavetank.testkit.ClusterBuilder} lists the settings.
 *   <li>{@link wavetank.testkit.StreamHandle} and {@link wavetank.testkit.ConsumerHandle} operate on streams and
 *       consumers. {@link wavetank.testkit.ClusterClient} publishes in another account, through a chosen server or with
 *       another timeout. A {@link wavetank.testkit.Workload} generates traffic in the background.
 *   <li>{@link wavetank.testkit.ClusterAction} lists every fault and operator action, and a
 *       {@link wavetank.testkit.FaultSchedule} is a sequence of them.
 *   <li>{@code ClusterArbitraries} generates topologies, configurations, workloads and schedules for jqwik.
 *   <li>{@code ClusterAssertions} provides the AssertJ assertions.
 * </ul>
 *
 * <h2>Types from other packages</h2>
 *
 * <p>Configurations, info records and advisories are the records of the JetStream API. Their components have the names
 * of the JSON fields in camel case, and durations in them are in nanoseconds.
 *
 * <table>
 *   <caption>Packages to import from</caption>
 *   <tr><th>Package</th><th>Types</th></tr>
 *   <tr><td>{@code wavetank.core.api.stream}</td>
 *       <td>{@code StreamConfig}, {@code StreamInfo}, {@code Retention}, {@code Storage}, {@code Discard}</td></tr>
 *   <tr><td>{@code wavetank.core.api.consumer}</td>
 *       <td>{@code ConsumerConfig}, {@code ConsumerInfo}, {@code AckPolicy}, {@code DeliverPolicy}</td></tr>
 *   <tr><td>{@code wavetank.core.api.common}</td><td>{@code Headers}, {@code Placement}</td></tr>
 *   <tr><td>{@code wavetank.core.api}</td><td>{@code Advisory}, {@code AccountLimits}</td></tr>
 *   <tr><td>{@code wavetank.sim.check}</td><td>{@code Invariant}</td></tr>
 *   <tr><td>{@code wavetank.sim.model.topology}</td><td>{@code ServerProfile}, {@code TimingProfile}</td></tr>
 *   <tr><td>{@code wavetank.sim.model}</td><td>the enums in {@code FaultOptions}</td></tr>
 * </table>
 */
@NullMarked
package wavetank.testkit;

import org.jspecify.annotations.NullMarked;
