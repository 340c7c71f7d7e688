/**
 * Benchmarks of the Raft layer. They run the same event loop, links, disks and nodes as a full simulation, without
 * JetStream.
 */
@NullMarked
package wavetank.bench.raft;

import org.jspecify.annotations.NullMarked;
