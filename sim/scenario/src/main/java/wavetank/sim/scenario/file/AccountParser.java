package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.AccountLimits;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/** Parses the {@code accounts} section of a scenario file: accounts, users and limits. */
final class AccountParser {
    private static final Key<String> USER = Key.required("user", NodeParsers.text(), "User name.");
    private static final Key<String> PASSWORD = Key.required("password", NodeParsers.text(), "Password.");
    private static final Key<String> NAME = Key.required(
            "name", CommonParsers.nameDeclaration(NameKind.ACCOUNT, AccountParser::validateName), "Account name.");
    private static final Key<List<AccountSpec.User>> USERS = Key.optional(
            "users",
            NodeParsers.list(MapParser.of(
                    fields -> new AccountSpec.User(fields.get(USER), fields.get(PASSWORD)), USER, PASSWORD)),
            "Users of the account. Default: one user whose name and password are the account name in lower case.");
    private static final Key<Boolean> JETSTREAM =
            Key.optional("jetstream", NodeParsers.yesNo(), "Enables JetStream for the account. Default: yes.");

    private static final Key<Integer> MAX_STREAMS =
            Key.optional("max_streams", NodeParsers.intRange(0, Integer.MAX_VALUE), "Maximum number of streams.");
    private static final Key<Integer> MAX_CONSUMERS = Key.optional(
            "max_consumers", NodeParsers.intRange(0, Integer.MAX_VALUE), "Maximum number of consumers per stream.");
    private static final Key<Integer> MAX_ACK_PENDING = Key.optional(
            "max_ack_pending",
            NodeParsers.intRange(0, Integer.MAX_VALUE),
            "Maximum number of unacknowledged messages per consumer.");
    private static final Key<Long> MAX_MEMORY = Key.optional("max_memory", CommonParsers.SIZE, "Memory storage limit.");
    private static final Key<Long> MAX_FILE = Key.optional("max_file", CommonParsers.SIZE, "File storage limit.");
    private static final Key<Long> MEMORY_MAX_STREAM_BYTES =
            Key.optional("memory_max_stream_bytes", CommonParsers.SIZE, "Maximum size of one memory stream.");
    private static final Key<Long> DISK_MAX_STREAM_BYTES =
            Key.optional("disk_max_stream_bytes", CommonParsers.SIZE, "Maximum size of one file stream.");
    private static final Key<Boolean> MAX_BYTES_REQUIRED = Key.optional(
            "max_bytes_required", NodeParsers.yesNo(), "Requires every stream to set max_bytes. Default: no.");
    private static final Key<AccountLimits> LIMITS = Key.optional(
            "limits",
            MapParser.of(
                    AccountParser::limits,
                    MAX_MEMORY,
                    MAX_FILE,
                    MAX_STREAMS,
                    MAX_CONSUMERS,
                    MAX_ACK_PENDING,
                    MEMORY_MAX_STREAM_BYTES,
                    DISK_MAX_STREAM_BYTES,
                    MAX_BYTES_REQUIRED),
            "JetStream limits of the account. Default: unlimited.");

    static final NodeParser<List<AccountSpec>> ACCOUNTS = NodeParsers.oneOrMore(
            MapParser.of(AccountParser::account, NAME, USERS, JETSTREAM, LIMITS).withShorthand(NAME));

    private AccountParser() {}

    /** Returns an error message if no account has this user. */
    static Optional<String> checkUser(List<AccountSpec> accounts, String user) {
        List<String> knownUsers = accounts.stream()
                .flatMap(account -> account.users().stream())
                .map(AccountSpec.User::user)
                .toList();
        return ReferenceChecker.problemIf(
                !knownUsers.contains(user),
                "unknown user '" + user + "' (known: " + String.join(", ", knownUsers) + ")");
    }

    private static String validateName(String text) {
        return text.equals(AccountSpec.SYSTEM) ? text : NameParser.validateServerName("account", text);
    }

    private static AccountLimits limits(ParsedFields fields) {
        return new AccountLimits(
                fields.get(MAX_MEMORY, -1L),
                fields.get(MAX_FILE, -1L),
                fields.get(MAX_STREAMS, -1),
                fields.get(MAX_CONSUMERS, -1),
                fields.get(MAX_ACK_PENDING, -1),
                fields.get(MEMORY_MAX_STREAM_BYTES, -1L),
                fields.get(DISK_MAX_STREAM_BYTES, -1L),
                fields.get(MAX_BYTES_REQUIRED, false));
    }

    private static AccountSpec account(ParsedFields fields) {
        AccountSpec defaults = AccountSpec.named(fields.get(NAME));
        if (defaults.name().equals(AccountSpec.SYSTEM) && !fields.has(USERS)) {
            throw fields.error(NAME, "$SYS always exists; list it only to add 'users' besides admin");
        }
        return new AccountSpec(
                defaults.name(),
                fields.get(USERS, defaults.users()),
                fields.get(JETSTREAM, true),
                fields.get(LIMITS, defaults.limits()));
    }

    /** Returns the accounts with {@code APP} added if it is missing and the system account moved to the end. */
    static List<AccountSpec> withDefaultAccount(List<AccountSpec> accounts) {
        List<AccountSpec> all = new ArrayList<>(accounts);
        if (all.stream().noneMatch(a -> a.name().equals(AccountSpec.APP))) {
            all.add(AccountSpec.named(AccountSpec.APP));
        }
        all.sort((a, b) ->
                Boolean.compare(a.name().equals(AccountSpec.SYSTEM), b.name().equals(AccountSpec.SYSTEM)));
        return all;
    }
}
