/**
 * Reads scenario files. {@link wavetank.sim.scenario.file.ScenarioReader} is the entry point.
 * {@link wavetank.sim.scenario.file.ScenarioSchema} lists the top-level keys and is the place to start when adding one;
 * each section has its own parser class. {@link wavetank.sim.scenario.file.ReferenceChecker} validates references to
 * names, and {@link wavetank.sim.scenario.file.SchemaWriter} derives the JSON schema from the same key tables.
 */
@NullMarked
package wavetank.sim.scenario.file;

import org.jspecify.annotations.NullMarked;
