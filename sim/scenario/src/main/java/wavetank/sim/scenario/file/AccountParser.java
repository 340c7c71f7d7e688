package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.AccountLimits;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.topology.AccountSpec;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.ParsedFields;

/** Parser for the {@code accounts} section: accounts, users and limits. */
final class AccountParser {
    private static final Key<String> USER = Key.required("user", NodeParsers.text(), "Name of the user.");
    private static final Key<String> PASSWORD = Key.required("password", NodeParsers.text(), "The user's password.");
    private static final Key<String> NAME = Key.required(
            "name",
            CommonParsers.nameDeclaration(NameKind.ACCOUNT, AccountParser::validateName),
            "Name of the account.");
    private static final Key<List<AccountSpec.User>> USERS = Key.optional(
            "users",
            NodeParsers.list(MapParser.of(f -> new AccountSpec.User(f.get(USER), f.get(PASSWORD)), USER, PASSWORD)),
            "Who may connect; default one user with the account's name in small letters.");
    private static final Key<Boolean> JETSTREAM =
            Key.optional("jetstream", NodeParsers.yesNo(), "Whether it may use JetStream; default yes.");

    private static final Key<Integer> MAX_STREAMS =
            Key.optional("max_streams", NodeParsers.intRange(0, Integer.MAX_VALUE), "How many streams.");
    private static final Key<Integer> MAX_CONSUMERS = Key.optional(
            "max_consumers", NodeParsers.intRange(0, Integer.MAX_VALUE), "How many consumers of a stream.");
    private static final Key<Integer> MAX_ACK_PENDING = Key.optional(
            "max_ack_pending",
            NodeParsers.intRange(0, Integer.MAX_VALUE),
            "How many unacknowledged messages of a consumer.");
    private static final Key<Long> MAX_MEMORY = Key.optional("max_memory", CommonParsers.SIZE, "Bytes in memory.");
    private static final Key<Long> MAX_FILE = Key.optional("max_file", CommonParsers.SIZE, "Bytes on disk.");
    private static final Key<Long> STREAM_MEMORY =
            Key.optional("memory_max_stream_bytes", CommonParsers.SIZE, "Bytes of a stream in memory.");
    private static final Key<Long> STREAM_FILE =
            Key.optional("disk_max_stream_bytes", CommonParsers.SIZE, "Bytes of a stream on disk.");
    private static final Key<Boolean> BYTES_REQUIRED = Key.optional(
            "max_bytes_required", NodeParsers.yesNo(), "Whether a stream must say its max_bytes; default no.");
    private static final Key<AccountLimits> LIMITS = Key.optional(
            "limits",
            MapParser.of(
                    AccountParser::limits,
                    MAX_MEMORY,
                    MAX_FILE,
                    MAX_STREAMS,
                    MAX_CONSUMERS,
                    MAX_ACK_PENDING,
                    STREAM_MEMORY,
                    STREAM_FILE,
                    BYTES_REQUIRED),
            "What the account may use.");

    static final NodeParser<List<AccountSpec>> ACCOUNTS = NodeParsers.oneOrMore(
            MapParser.of(AccountParser::account, NAME, USERS, JETSTREAM, LIMITS).withShorthand(NAME));

    private AccountParser() {}

    /** Returns an error message if no account has this user. */
    static Optional<String> checkUser(List<AccountSpec> accounts, String user) {
        List<String> known = accounts.stream()
                .flatMap(account -> account.users().stream())
                .map(AccountSpec.User::user)
                .toList();
        return ReferenceChecker.problemIf(
                !known.contains(user), "unknown user '" + user + "' (known: " + String.join(", ", known) + ")");
    }

    private static String validateName(String text) {
        return text.equals(AccountSpec.SYSTEM) ? text : NameParser.serverName("account", text);
    }

    private static AccountLimits limits(ParsedFields f) {
        return new AccountLimits(
                f.get(MAX_MEMORY, -1L),
                f.get(MAX_FILE, -1L),
                f.get(MAX_STREAMS, -1),
                f.get(MAX_CONSUMERS, -1),
                f.get(MAX_ACK_PENDING, -1),
                f.get(STREAM_MEMORY, -1L),
                f.get(STREAM_FILE, -1L),
                f.get(BYTES_REQUIRED, false));
    }

    private static AccountSpec account(ParsedFields f) {
        AccountSpec defaults = AccountSpec.named(f.get(NAME));
        if (defaults.name().equals(AccountSpec.SYSTEM) && !f.has(USERS)) {
            throw f.error(NAME, "$SYS always exists; it is listed to give it 'users' besides admin");
        }
        return new AccountSpec(
                defaults.name(),
                f.get(USERS, defaults.users()),
                f.get(JETSTREAM, true),
                f.get(LIMITS, defaults.limits()));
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
