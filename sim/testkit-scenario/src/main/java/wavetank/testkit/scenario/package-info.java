/**
 * Connects the test kit to scenario files, imported clusters and the built-in {@code nats} CLI.
 *
 * <ul>
 *   <li>{@link wavetank.testkit.scenario.ClusterSource} starts a {@link wavetank.testkit.Cluster} from a scenario, from
 *       monitoring data of a real cluster, or from nats-server configuration files.
 *   <li>{@link wavetank.testkit.scenario.NatsCommands} runs {@code nats} commands, such as the reports, on any cluster.
 * </ul>
 *
 * <pre>{@code
 * Cluster cluster = ClusterSource.fromCapture(Path.of("audit-archive.zip")).seed(seed).start();
 * cluster.kill(cluster.stream("ORDERS").leader().orElseThrow());
 * cluster.runFor(Duration.ofSeconds(30));
 * System.out.println(NatsCommands.on(cluster).streamReport());
 * }</pre>
 *
 * <p>Such a cluster is an ordinary one: {@link wavetank.testkit.Cluster#toScenario()} exports it, including the
 * commands, as one self-contained file.
 */
@NullMarked
package wavetank.testkit.scenario;

import org.jspecify.annotations.NullMarked;
