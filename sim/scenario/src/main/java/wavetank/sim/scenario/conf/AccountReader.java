package wavetank.sim.scenario.conf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import wavetank.core.api.AccountLimits;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.scenario.conf.ConfSection.SectionValues;
import wavetank.sim.scenario.conf.ConfValue.Block;
import wavetank.sim.scenario.conf.ConfValue.Field;
import wavetank.sim.scenario.conf.ConfValue.ListValue;
import wavetank.sim.scenario.conf.ConfValue.StringValue;
import wavetank.sim.scenario.phrase.NameParser;

/** Reads the accounts, users and account limits in a nats-server configuration. */
final class AccountReader {
    private static final String GLOBAL = "$G";

    private final ConfWarnings warnings;

    /** Location of each user seen so far, by name. */
    private final Map<String, ConfLocation> userLocations = new LinkedHashMap<>();

    AccountReader(ConfWarnings warnings) {
        this.warnings = warnings;
    }

    /** Returns all accounts. The system account comes last and is included only if it has users. */
    ServerFile.Accounts read(SectionValues topLevel) {
        ConfLocation location = topLevel.location("accounts");
        Map<String, AccountSpec> accounts = new LinkedHashMap<>();
        topLevel.find("accounts").ifPresent(value -> readAccounts(value).forEach(a -> accounts.put(a.name(), a)));
        List<AccountSpec.User> globalUsers = readGlobalUsers(topLevel);
        String systemName = systemAccountName(topLevel, accounts);
        AccountSpec systemAccount = accounts.remove(systemName);
        List<AccountSpec> all = new ArrayList<>(accounts.values());
        if (all.isEmpty()) {
            AccountSpec app = AccountSpec.named(AccountSpec.APP);
            List<AccountSpec.User> merged = new ArrayList<>(globalUsers);
            merged.addAll(app.users());
            all.add(new AccountSpec(app.name(), merged, true, app.limits()));
        } else if (!globalUsers.isEmpty()) {
            warnings.add(
                    topLevel.location("authorization"),
                    "users outside of accounts are ignored, because they cannot use JetStream");
        }
        if (all.stream().noneMatch(AccountSpec::jetStream)) {
            warnings.add(location, "no account has JetStream enabled; add 'jetstream: enabled' to an account");
        }
        if (systemAccount != null && !systemAccount.users().isEmpty()) {
            all.add(new AccountSpec(AccountSpec.SYSTEM, systemAccount.users(), false, AccountLimits.UNLIMITED));
        }
        return new ServerFile.Accounts(location, all);
    }

    private String systemAccountName(SectionValues topLevel, Map<String, AccountSpec> accounts) {
        Optional<String> configuredName = topLevel.string("system_account");
        boolean isDefined = configuredName.isEmpty()
                || accounts.containsKey(configuredName.get())
                || configuredName.get().equals(AccountSpec.SYSTEM);
        if (!isDefined && topLevel.find("accounts").isPresent()) {
            throw topLevel.location("system_account").error("unknown account '" + configuredName.get() + "'");
        }
        if (isDefined && configuredName.isPresent() && !configuredName.get().equals(AccountSpec.SYSTEM)) {
            warnings.add(
                    topLevel.location("system_account"),
                    "the system account '" + configuredName.get() + "' is renamed to $SYS");
        }
        return configuredName.orElse(AccountSpec.SYSTEM);
    }

    private List<AccountSpec> readAccounts(ConfValue value) {
        if (value instanceof ListValue items) {
            return items.values().stream().map(this::readNameOnlyAccount).toList();
        }
        ConfType.BLOCK.checkValue("accounts", value);
        List<AccountSpec> accounts = new ArrayList<>();
        for (Field field : ((Block) value).fields().values()) {
            if (!field.isVariable()) {
                accounts.add(readAccount(field));
            }
        }
        return accounts;
    }

    private AccountSpec readNameOnlyAccount(ConfValue value) {
        ConfType.STRING.checkValue("accounts", value);
        return new AccountSpec(
                validateName(((StringValue) value).text(), value.location()),
                List.of(),
                false,
                AccountLimits.UNLIMITED);
    }

    private static String validateName(String name, ConfLocation location) {
        if (name.equals(GLOBAL)) {
            throw location.error("$G is the reserved global account and cannot be configured");
        }
        if (!name.equals(AccountSpec.SYSTEM) && !NameParser.isServerName(name)) {
            throw location.error(
                    "invalid account name '" + name + "': expected only letters, digits, '_', '-' and '.'");
        }
        return name;
    }

    private AccountSpec readAccount(Field field) {
        String name = validateName(field.name(), field.location());
        ConfType.BLOCK.checkValue(name, field.value());
        SectionValues account = ConfSchema.ACCOUNT.read((Block) field.value(), warnings);
        Optional<ConfValue> jetStream = account.find("jetstream");
        boolean enabled = jetStream
                .map(v -> v instanceof Block || ServerConfReader.isEnabled(v))
                .orElse(false);
        AccountLimits limits = jetStream
                .filter(Block.class::isInstance)
                .map(v -> readLimits(ConfSchema.ACCOUNT_JETSTREAM.read((Block) v, warnings)))
                .orElse(AccountLimits.UNLIMITED);
        return new AccountSpec(name, readUsers(account), enabled, limits);
    }

    private static AccountLimits readLimits(SectionValues section) {
        return new AccountLimits(
                section.integer("max_memory").orElse(-1L),
                section.integer("max_file").orElse(-1L),
                intLimit(section, "max_streams"),
                intLimit(section, "max_consumers"),
                intLimit(section, "max_ack_pending"),
                section.integer("memory_max_stream_bytes").orElse(-1L),
                section.integer("disk_max_stream_bytes").orElse(-1L),
                section.bool("max_bytes_required").orElse(false));
    }

    private static int intLimit(SectionValues section, String key) {
        return (int) Math.min(section.integer(key).orElse(-1L), Integer.MAX_VALUE);
    }

    // Users

    /** Returns the users in the top-level {@code authorization} block, which belong to the global account. */
    private List<AccountSpec.User> readGlobalUsers(SectionValues topLevel) {
        Optional<Block> block = topLevel.block("authorization");
        if (block.isEmpty()) {
            return List.of();
        }
        SectionValues authorization = ConfSchema.AUTHORIZATION.read(block.get(), warnings);
        List<AccountSpec.User> all = new ArrayList<>(readUsers(authorization));
        if (authorization.string("user").isPresent()) {
            if (!all.isEmpty() || authorization.find("users").isPresent()) {
                throw authorization.location("user").error("'user' and 'users' are mutually exclusive");
            }
            all.add(readUser(authorization));
        }
        return all;
    }

    private List<AccountSpec.User> readUsers(SectionValues section) {
        List<AccountSpec.User> all = new ArrayList<>();
        List<ConfValue> values =
                section.find("users").map(v -> ((ListValue) v).values()).orElse(List.of());
        for (ConfValue value : values) {
            ConfType.BLOCK.checkValue("users", value);
            SectionValues user = ConfSchema.USER.read((Block) value, warnings);
            if (user.find("nkey").isPresent()) {
                warnings.add(
                        user.location("nkey"),
                        "users with an nkey are ignored; only password authentication is simulated");
            } else if (user.find("user").isEmpty()) {
                throw value.location().error("missing required key 'user'");
            } else {
                all.add(readUser(user));
            }
        }
        return all;
    }

    private AccountSpec.User readUser(SectionValues section) {
        String name = section.string("user").orElseThrow();
        ConfLocation location = section.location("user");
        ConfLocation previous = userLocations.putIfAbsent(name, location);
        if (name.isBlank()) {
            throw location.error("the user name must not be empty");
        }
        if (previous != null) {
            throw location.error("duplicate user '" + name + "' (first declared on line "
                    + previous.position().line() + ")");
        }
        String password = section.string("password").orElse("");
        if (password.isBlank() || password.startsWith("$2")) {
            warnings.add(section.location("password"), "a missing or hashed password is replaced by the user name");
            return new AccountSpec.User(name, name);
        }
        return new AccountSpec.User(name, password);
    }
}
