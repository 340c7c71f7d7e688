package wavetank.sim.model;

import java.util.Optional;
import wavetank.sim.check.Invariant;

/** An anomaly that does not fail the run. {@code count}, if present, bounds the number of occurrences. */
public record AllowedAnomaly(SourceLocation location, Invariant id, Optional<NumericComparison> count) {}
