package wavetank.sim.scenario;

import java.util.Optional;

/** An anomaly that does not fail the run. {@code count}, if present, bounds the number of occurrences. */
public record AllowedAnomaly(SourceLocation location, CheckId id, Optional<NumericComparison> count) {}
