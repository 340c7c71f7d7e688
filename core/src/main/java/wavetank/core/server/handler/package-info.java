/**
 * The handlers of the subjects under {@code $JS.API} and {@code $SYS.REQ}, which
 * {@link wavetank.core.server.handler.ApiDispatcher} selects. Every server receives each JetStream request, and its
 * handler decides whether this server should respond.
 */
@NullMarked
package wavetank.core.server.handler;

import org.jspecify.annotations.NullMarked;
