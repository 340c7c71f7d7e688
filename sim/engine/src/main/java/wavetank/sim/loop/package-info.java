/**
 * The discrete-event loop. {@link wavetank.sim.loop.EventLoop} owns virtual time and dispatches events one at a time,
 * in the order of an {@link wavetank.sim.loop.EventQueue}.
 */
@NullMarked
package wavetank.sim.loop;

import org.jspecify.annotations.NullMarked;
