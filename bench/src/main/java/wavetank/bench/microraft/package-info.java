/**
 * Baseline benchmarks that run unmodified MicroRaft nodes in virtual time over simulated links.
 * {@link wavetank.bench.microraft.MicroRaftGroup} sets up the nodes.
 */
@NullMarked
package wavetank.bench.microraft;

import org.jspecify.annotations.NullMarked;
