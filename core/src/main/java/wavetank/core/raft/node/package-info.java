/** TODO: describe the package. */
@NullMarked
package wavetank.core.raft.node;

import org.jspecify.annotations.NullMarked;
