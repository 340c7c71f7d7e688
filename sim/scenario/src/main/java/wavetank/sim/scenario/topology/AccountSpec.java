package wavetank.sim.scenario.topology;

import java.util.List;
import java.util.Locale;
import wavetank.core.api.AccountLimits;

/**
 * An account. The system account exists besides; where it is listed, its users are such that it has more.
 *
 * @param jetStream whether it may use JetStream
 */
public record AccountSpec(String name, List<User> users, boolean jetStream, AccountLimits limits) {
    /** The account that always exists. */
    public static final String APP = "APP";

    public static final String APP_USER = "app";

    public static final String SYSTEM = "$SYS";

    public record User(String user, String password) {}

    public AccountSpec {
        users = List.copyOf(users);
    }

    /** Who asks when nobody is named: the first user of the first account with JetStream, which also has what names no account. */
    public static String defaultUser(List<AccountSpec> accounts) {
        return accounts.stream()
                .filter(account -> account.jetStream() && !account.users().isEmpty())
                .map(account -> account.users().get(0).user())
                .findFirst()
                .orElse(APP_USER);
    }

    /** An account with one user, whose name and password are the account's name in small letters. */
    public static AccountSpec named(String name) {
        String user = name.toLowerCase(Locale.ROOT);
        return new AccountSpec(name, List.of(new User(user, user)), true, AccountLimits.UNLIMITED);
    }
}
