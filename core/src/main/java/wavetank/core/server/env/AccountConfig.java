package wavetank.core.server.env;

import wavetank.core.api.AccountLimits;

/** An account as all servers are configured with it. */
public record AccountConfig(String name, boolean jetStream, AccountLimits limits) {}
