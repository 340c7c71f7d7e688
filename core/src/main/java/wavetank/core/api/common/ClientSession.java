package wavetank.core.api.common;

import java.time.Instant;

/**
 * A client connection, as its server reports it to other servers.
 *
 * @param id connection id
 * @param start time at which the client connected
 * @param name name that the client gave; {@code language} and {@code version} describe its client library
 * @param rttNanos round-trip time between client and server
 * @param server name of the server that the client is connected to
 */
public record ClientSession(
        long id,
        Instant start,
        String host,
        String name,
        String language,
        String version,
        long rttNanos,
        String server) {}
