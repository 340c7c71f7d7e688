/**
 * The data model of a scenario: a cluster, its streams and workloads, a timeline of actions, and the expected outcome.
 * {@link wavetank.sim.scenario.Scenario} is the root. {@link wavetank.sim.scenario.Action},
 * {@link wavetank.sim.scenario.ServerSelector}, {@link wavetank.sim.scenario.Condition} and
 * {@link wavetank.sim.scenario.Expectation} are the main building blocks.
 *
 * <p>Sub-packages: {@code topology} models servers, accounts, network and disks; {@code text} formats and parses
 * durations and sizes; {@code phrase} parses selectors, conditions and expectations; {@code yaml} converts YAML to
 * typed values with source locations; {@code file} reads and writes scenario files; and {@code conf} reads nats-server
 * configuration files.
 */
@NullMarked
package wavetank.sim.scenario;

import org.jspecify.annotations.NullMarked;
