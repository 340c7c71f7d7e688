/** Stream catch-up: the transfer of messages that a Raft snapshot covers from the leader to a lagging replica. */
@NullMarked
package wavetank.core.stream.catchup;

import org.jspecify.annotations.NullMarked;
