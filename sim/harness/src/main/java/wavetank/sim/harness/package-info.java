/**
 * Drives a simulated cluster for both the scenario runner and the test kit. {@link
 * wavetank.sim.harness.ClusterHarness} is the entry point; the sub-packages provide the faults, workloads and checks.
 */
@NullMarked
package wavetank.sim.harness;

import org.jspecify.annotations.NullMarked;
