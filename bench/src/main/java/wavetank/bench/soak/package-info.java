/** A soak test of a served cluster with real sockets, misbehaving clients and injected faults. */
@NullMarked
package wavetank.bench.soak;

import org.jspecify.annotations.NullMarked;
