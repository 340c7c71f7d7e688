/**
 * The monitoring endpoints (VARZ, JSZ, HEALTHZ and others) and connection events.
 * {@link wavetank.core.server.monitor.MonitorService} is the entry point. Every report is built from the read-only
 * {@link wavetank.core.server.monitor.ServerStatus}.
 */
@NullMarked
package wavetank.core.server.monitor;

import org.jspecify.annotations.NullMarked;
