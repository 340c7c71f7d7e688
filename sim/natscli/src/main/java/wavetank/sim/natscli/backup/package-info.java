/**
 * The backup and restore commands for streams and accounts, including the chunked transfer and the directory layout.
 */
@NullMarked
package wavetank.sim.natscli.backup;

import org.jspecify.annotations.NullMarked;
