/**
 * The stream backup format of nats-server, {@code stream.tar.s2}. {@link wavetank.sim.backup.BackupArchive} is the
 * entry point.
 *
 * <p>A backup is an S2-compressed ({@link wavetank.sim.backup.S2Reader}) tar archive of the stream's store directory:
 * {@code meta.inf}, message blocks ({@link wavetank.sim.backup.BlockFile}), their index
 * ({@link wavetank.sim.backup.BlockIndex}) and one directory per consumer. Checksums use
 * {@link wavetank.sim.backup.HighwayHash}.
 */
@NullMarked
package wavetank.sim.backup;

import org.jspecify.annotations.NullMarked;
