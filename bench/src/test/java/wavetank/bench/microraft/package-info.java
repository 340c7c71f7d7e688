/** Tests of the MicroRaft harness. */
@NullMarked
package wavetank.bench.microraft;

import org.jspecify.annotations.NullMarked;
