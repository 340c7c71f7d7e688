package wavetank.core.server.env;

import wavetank.core.api.AccountLimits;

/** Configuration of one account. Every server has the same accounts. */
public record AccountConfig(String name, boolean jetStream, AccountLimits limits) {
    /** Name of the system account, which always exists and has no JetStream. */
    public static final String SYSTEM_ACCOUNT = "$SYS";

    /** Name of the default account for clients that specify none. It always exists. */
    public static final String GLOBAL_ACCOUNT = "$G";
}
