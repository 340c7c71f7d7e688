package wavetank.sim.natscli.server;

import wavetank.core.api.ApiResponse;

/** A server's response to a ping, and its round-trip time in nanoseconds. */
public record PingReply(ApiResponse.Statsz statsz, long rttNanos) {}
