/**
 * Backups of streams as nats-server writes them, {@code stream.tar.s2}: {@link wavetank.sim.backup.BackupArchive} is the door. Outermost is S2, a compression ({@link
 * wavetank.sim.backup.S2Reader}, {@link wavetank.sim.backup.S2Writer}); within is a tar archive of the stream's store directory: {@code meta.inf}, files of messages ({@link
 * wavetank.sim.backup.BlockFile}), an index of them ({@link wavetank.sim.backup.BlockIndex}) and a directory for each consumer. Their checksums are of {@link
 * wavetank.sim.backup.HighwayHash}.
 */
@NullMarked
package wavetank.sim.backup;

import org.jspecify.annotations.NullMarked;
