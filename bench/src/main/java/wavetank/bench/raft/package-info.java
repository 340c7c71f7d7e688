/** TODO: describe the package. */
@NullMarked
package wavetank.bench.raft;

import org.jspecify.annotations.NullMarked;
