/**
 * Captures of live clusters become scenarios. {@link wavetank.sim.importer.ScenarioImporter} is the entry and has the order of things:
 *
 * <ul>
 *   <li>{@code CaptureFile} tells kinds of files apart, {@code AuditArchive} takes the tool's archives apart, {@code CapturedResponses} collects what
 *       servers said.
 *   <li>{@code ClusterReconstructor} makes one {@code CapturedCluster} of it, {@code ClusterRenamer} gives it other names, {@code RelaxedOptions} lets go of options that
 *       its streams do not keep to.
 *   <li>{@code ScenarioConverter} makes the scenario. {@code ImportNotes} has a word on everything that the captures do not say or a scenario does not have.
 * </ul>
 */
@NullMarked
package wavetank.sim.importer;

import org.jspecify.annotations.NullMarked;
