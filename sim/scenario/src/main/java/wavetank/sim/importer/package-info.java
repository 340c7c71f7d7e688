/**
 * Conversion of captures of real clusters into scenarios. {@link wavetank.sim.importer.ScenarioImporter} is the entry
 * point and runs three stages:
 * <ol>
 *   <li>{@code CaptureFile} detects the file type, {@code AuditArchive} unpacks audit archives, and
 *       {@code CapturedResponses} collects the responses.
 *   <li>{@code ClusterReconstructor} builds one {@code CapturedCluster} from them, {@code ClusterRenamer} maps its
 *       names, and {@code ViolatedOptionFilter} drops options that its streams violate.
 *   <li>{@code ScenarioConverter} builds the scenario, and {@code ImportNotes} records every assumption and omission.
 * </ol>
 */
@NullMarked
package wavetank.sim.importer;

import org.jspecify.annotations.NullMarked;
