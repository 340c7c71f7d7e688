/** TODO: describe the package. */
@NullMarked
package wavetank.core.raft.state;

import org.jspecify.annotations.NullMarked;
