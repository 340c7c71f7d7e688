/** The patterns of message schedules, and the interface to the cron implementation. */
@NullMarked
package wavetank.core.stream.schedule;

import org.jspecify.annotations.NullMarked;
