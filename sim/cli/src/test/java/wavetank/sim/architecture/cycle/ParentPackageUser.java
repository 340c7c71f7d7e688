package wavetank.sim.architecture.cycle;

import wavetank.sim.architecture.LayerViolations;

/** Forms a package cycle with {@link LayerViolations.SubPackageUser}, to test the cycle rule. */
public record ParentPackageUser(LayerViolations.SubPackageUser other) {}
