/** TODO: describe the package. */
@NullMarked
package wavetank.core.raft.storage;

import org.jspecify.annotations.NullMarked;
