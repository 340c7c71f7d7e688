package wavetank.core.server.env;

import wavetank.core.api.AccountLimits;

/** Configuration of one account. Every server has the same accounts. */
public record AccountConfig(String name, boolean jetStream, AccountLimits limits) {}
