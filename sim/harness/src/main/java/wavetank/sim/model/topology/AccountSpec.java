package wavetank.sim.model.topology;

import java.util.List;
import java.util.Locale;
import wavetank.core.api.AccountLimits;

/**
 * An account declared by a scenario. The system account always exists; declaring it adds users to it.
 *
 * @param jetStream whether JetStream is enabled for the account
 */
public record AccountSpec(String name, List<User> users, boolean jetStream, AccountLimits limits) {
    /** Name of the application account, which always exists. */
    public static final String APP = "APP";

    public static final String APP_USER = "app";

    public static final String SYSTEM = "$SYS";

    public record User(String user, String password) {}

    public AccountSpec {
        users = List.copyOf(users);
    }

    /** Returns the user for commands that do not specify one: the first user of the first JetStream-enabled account. */
    public static String defaultUser(List<AccountSpec> accounts) {
        return accounts.stream()
                .filter(account -> account.jetStream() && !account.users().isEmpty())
                .map(account -> account.users().get(0).user())
                .findFirst()
                .orElse(APP_USER);
    }

    /** Creates an account with a single user whose name and password are the account name in lower case. */
    public static AccountSpec named(String name) {
        String user = name.toLowerCase(Locale.ROOT);
        return new AccountSpec(name, List.of(new User(user, user)), true, AccountLimits.UNLIMITED);
    }
}
