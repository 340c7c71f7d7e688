/**
 * Injects and undoes faults. {@link wavetank.sim.harness.fault.FaultInjector} resolves targets, records each fault, and
 * delegates to one injector each for processes, the network, disks and clocks.
 */
@NullMarked
package wavetank.sim.harness.fault;

import org.jspecify.annotations.NullMarked;
