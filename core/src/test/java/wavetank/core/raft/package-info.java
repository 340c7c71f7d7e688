/** Tests of the Raft message types, and test values shared with the subpackages. */
@NullMarked
package wavetank.core.raft;

import org.jspecify.annotations.NullMarked;
