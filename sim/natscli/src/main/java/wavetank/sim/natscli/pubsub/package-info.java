/** The messaging commands: {@code publish}, {@code request}, {@code subscribe}, {@code events} and {@code rtt}. */
@NullMarked
package wavetank.sim.natscli.pubsub;

import org.jspecify.annotations.NullMarked;
