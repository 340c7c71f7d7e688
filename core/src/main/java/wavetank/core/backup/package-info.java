/**
 * Stream backups: their content ({@link wavetank.core.backup.StreamBackup}) and their flow-controlled transfer to a
 * client ({@link wavetank.core.backup.BackupSender}). The encoding is supplied through
 * {@link wavetank.core.backup.BackupFormat}.
 */
@NullMarked
package wavetank.core.backup;

import org.jspecify.annotations.NullMarked;
