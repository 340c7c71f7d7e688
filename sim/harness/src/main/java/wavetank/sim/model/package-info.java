/**
 * The data model of a scenario: a cluster, its streams and workloads, a timeline of actions, and the expected outcome.
 * {@link wavetank.sim.model.Scenario} is the root. {@link wavetank.sim.model.Action},
 * {@link wavetank.sim.model.ServerSelector}, {@link wavetank.sim.model.Condition} and
 * {@link wavetank.sim.model.Expectation} are the main building blocks.
 *
 * <p>Sub-packages: {@code topology} models servers, accounts, network and disks; {@code text} formats and parses
 * durations and sizes; {@code phrase} parses selectors, conditions and expectations; {@code yaml} converts YAML to
 * typed values with source locations; {@code file} reads and writes scenario files; and {@code conf} reads nats-server
 * configuration files.
 */
@NullMarked
package wavetank.sim.model;

import org.jspecify.annotations.NullMarked;
