/** TODO: describe the package. */
@NullMarked
package wavetank.core.raft.log;

import org.jspecify.annotations.NullMarked;
