/**
 * Writes scenarios as YAML, in the syntax that the scenario parser reads. {@link wavetank.sim.model.writer.ScenarioWriter}
 * is the entry point. Default values are omitted, and no value is rounded. The package needs no YAML library, so that
 * the test kit can export scenarios.
 */
@NullMarked
package wavetank.sim.model.writer;

import org.jspecify.annotations.NullMarked;
