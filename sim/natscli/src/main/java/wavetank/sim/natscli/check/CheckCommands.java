package wavetank.sim.natscli.check;

import java.util.List;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.common.UnsimulatedCommands;

/** Command definitions (names, flags and help) of {@code nats server check}. */
public final class CheckCommands {
    private static final String MULTIPLE_CHECKS_HELP =
            "Multiple checks and thresholds can be passed in one command\n\n";
    private static final String THRESHOLDS_HELP =
            "You should set both warn and critical thresholds where applicable\n\n";
    private static final String INVERSION_HELP =
            "For most flags setting critical to a smaller value than warn will invert the check from >= to <=\n\n";

    /** Checks that need no system account privileges. */
    private static final List<String> ACCOUNT_CHECKS =
            List.of("connection", "stream", "consumer", "message", "request", "jetstream", "kv");

    private CheckCommands() {}

    /** Returns whether a {@code server} command path names a check that runs as a regular account user. */
    public static boolean isAccountCheck(List<String> path) {
        return path.size() > 2 && path.get(1).equals("check") && ACCOUNT_CHECKS.contains(path.get(2));
    }

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("check", "Health check for NATS servers")
                .flags(
                        CliFlag.choice(
                                        "format",
                                        "Render the check in a specific format (nagios, json, prometheus, text)",
                                        "nagios",
                                        "json",
                                        "prometheus",
                                        "text")
                                .withDefault("nagios"),
                        CliFlag.string("namespace", "The prometheus namespace to use in output")
                                .withDefault("nats_server_check"),
                        CliFlag.string("outfile", "Save output to a file rather than STDOUT"))
                .lazySubcommands(CheckCommands::commands);
    }

    private static List<CliCommand<CliAction>> commands() {
        return List.of(
                connection(),
                stream(),
                consumer(),
                message(),
                meta(),
                request(),
                jetStream(),
                server(),
                bucket(),
                UnsimulatedCommands.command("credential", "Checks the validity of a NATS credential file"));
    }

    private static CliCommand<CliAction> connection() {
        return CliCommand.<CliAction>named("connection", "Checks basic server connection")
                .aliases("conn")
                .longHelp(MULTIPLE_CHECKS_HELP + THRESHOLDS_HELP)
                .flags(
                        durationFlag("connect-warn", "Warning threshold to allow for establishing connections")
                                .withDefault("500ms"),
                        durationFlag("connect-critical", "Critical threshold to allow for establishing connections")
                                .withDefault("1s"),
                        durationFlag("rtt-warn", "Warning threshold to allow for server RTT")
                                .withDefault("500ms"),
                        durationFlag("rtt-critical", "Critical threshold to allow for server RTT")
                                .withDefault("1s"),
                        durationFlag("req-warn", "Warning threshold to allow for full round trip test")
                                .withDefault("500ms"),
                        durationFlag("req-critical", "Critical threshold to allow for full round trip test")
                                .withDefault("1s"))
                .action(ServerChecks::checkConnection);
    }

    private static CliCommand<CliAction> stream() {
        return CliCommand.<CliAction>named(
                        "stream", "Checks the health of mirrored streams, streams with sources or clustered streams")
                .longHelp(
                        MULTIPLE_CHECKS_HELP
                                + THRESHOLDS_HELP
                                + INVERSION_HELP
                                + """
                        These settings can be set using Stream Metadata in the following form:

                           io.nats.monitor.lag-critical: 200

                        When set these settings will be used, but can be overridden using --lag-critical.
                        """)
                .flags(
                        CliFlag.string("stream", "The streams to check"),
                        intFlag("lag-critical", "Critical threshold to allow for lag on any source or mirror")
                                .withPlaceholder("MSGS"),
                        durationFlag(
                                        "seen-critical",
                                        "Critical threshold for how long ago the source or mirror should have been"
                                                + " seen")
                                .withPlaceholder("DURATION"),
                        intFlag("min-sources", "Minimum number of sources to expect")
                                .withPlaceholder("SOURCES"),
                        intFlag("max-sources", "Maximum number of sources to expect")
                                .withPlaceholder("SOURCES"),
                        intFlag("peer-expect", "Number of cluster replicas to expect")
                                .withPlaceholder("SERVERS"),
                        intFlag("peer-lag-critical", "Critical threshold to allow for cluster peer lag")
                                .withPlaceholder("OPS"),
                        durationFlag(
                                        "peer-seen-critical",
                                        "Critical threshold for how long ago a cluster peer should have been seen")
                                .withPlaceholder("DURATION"),
                        intFlag("msgs-warn", "Warn if there are fewer than this many messages in the stream")
                                .withPlaceholder("MSGS"),
                        intFlag("msgs-critical", "Critical if there are fewer than this many messages in the stream")
                                .withPlaceholder("MSGS"),
                        intFlag("subjects-warn", "Critical threshold for subjects in the stream")
                                .withPlaceholder("SUBJECTS"),
                        intFlag("subjects-critical", "Warning threshold for subjects in the stream")
                                .withPlaceholder("SUBJECTS"))
                .requireFlags("stream")
                .action(AssetChecks::checkStream);
    }

    private static CliCommand<CliAction> consumer() {
        return CliCommand.<CliAction>named("consumer", "Checks the health of a consumer")
                .longHelp(
                        MULTIPLE_CHECKS_HELP
                                + """
                                These settings can be set using Consumer Metadata in the following form:

                                   io.nats.monitor.waiting-critical: 20

                                When set these settings will be used, but can be overridden using --waiting-critical.
                                """)
                .flags(
                        CliFlag.string("stream", "The streams to check"),
                        CliFlag.string("consumer", "The consumer to check"),
                        intFlag("outstanding-ack-critical", "Maximum number of outstanding acks to allow")
                                .withDefault("-1"),
                        intFlag("waiting-critical", "Maximum number of waiting pulls to allow")
                                .withDefault("-1"),
                        intFlag("unprocessed-critical", "Maximum number of unprocessed messages to allow")
                                .withDefault("-1"),
                        durationFlag("last-delivery-critical", "Time to allow since the last delivery")
                                .withDefault("0s"),
                        durationFlag("last-ack-critical", "Time to allow since the last ack")
                                .withDefault("0s"),
                        intFlag("redelivery-critical", "Maximum number of redeliveries to allow")
                                .withDefault("-1"),
                        CliFlag.bool(
                                "pinned", "Requires Pinned Client priority with all groups having a pinned client"))
                .requireFlags("stream", "consumer")
                .action(AssetChecks::checkConsumer);
    }

    private static CliCommand<CliAction> message() {
        return CliCommand.<CliAction>named("message", "Checks properties of a message stored in a stream")
                .longHelp(MULTIPLE_CHECKS_HELP + THRESHOLDS_HELP)
                .flags(
                        CliFlag.string("stream", "The streams to check"),
                        CliFlag.string("subject", "The subject to fetch a message from")
                                .withDefault(">"),
                        durationFlag("age-warn", "Warning threshold for message age as a duration")
                                .withPlaceholder("DURATION"),
                        durationFlag("age-critical", "Critical threshold for message age as a duration")
                                .withPlaceholder("DURATION"),
                        CliFlag.of(ValueType.PATTERN, "content", "Regular expression to check the content against")
                                .withDefault("."),
                        CliFlag.bool(
                                "body-timestamp", "Use message body as a unix timestamp instead of message metadata"))
                .requireFlags("stream")
                .action(AssetChecks::checkMessage);
    }

    private static CliCommand<CliAction> meta() {
        return CliCommand.<CliAction>named("meta", "Check JetStream cluster state")
                .aliases("raft")
                .longHelp(MULTIPLE_CHECKS_HELP)
                .flags(
                        intFlag("expect", "Number of servers to expect").withPlaceholder("SERVERS"),
                        intFlag("lag-critical", "Critical threshold to allow for lag")
                                .withPlaceholder("OPS"),
                        durationFlag(
                                        "seen-critical",
                                        "Critical threshold for how long ago a peer should have been seen")
                                .withPlaceholder("DURATION"))
                .requireFlags("expect", "lag-critical", "seen-critical")
                .action(ServerChecks::checkMeta);
    }

    private static CliCommand<CliAction> request() {
        return CliCommand.<CliAction>named("request", "Checks a request-reply service")
                .aliases("req")
                .longHelp(MULTIPLE_CHECKS_HELP + THRESHOLDS_HELP)
                .flags(
                        CliFlag.string("subject", "The subject to send the request to"),
                        CliFlag.string("payload", "Payload to send in the request"),
                        CliFlag.of(ValueType.KEY_VALUE, "headers", "Headers to publish in the request"),
                        CliFlag.of(ValueType.PATTERN, "match-payload", "Regular expression the response should match"),
                        CliFlag.of(ValueType.KEY_VALUE, "match-headers", "Headers to publish in the request"),
                        durationFlag("response-critical", "Critical threshold for response time"),
                        durationFlag("response-warn", "Warning threshold for response time"))
                .requireFlags("subject")
                .action(ServerChecks::checkRequest);
    }

    private static CliCommand<CliAction> jetStream() {
        return CliCommand.<CliAction>named("jetstream", "Check JetStream account state")
                .aliases("js")
                .longHelp(MULTIPLE_CHECKS_HELP + THRESHOLDS_HELP + INVERSION_HELP)
                .flags(
                        percentFlag("mem-warn", "Warning", "memory storage").withDefault("75"),
                        percentFlag("mem-critical", "Critical", "memory storage")
                                .withDefault("90"),
                        percentFlag("store-warn", "Warning", "disk storage").withDefault("75"),
                        percentFlag("store-critical", "Critical", "disk storage")
                                .withDefault("90"),
                        percentFlag("streams-warn", "Warning", "number of streams used")
                                .withDefault("-1"),
                        percentFlag("streams-critical", "Critical", "number of streams used")
                                .withDefault("-1"),
                        percentFlag("consumers-warn", "Warning", "number of consumers used")
                                .withDefault("-1"),
                        percentFlag("consumers-critical", "Critical", "number of consumers used")
                                .withDefault("-1"),
                        CliFlag.negatable("replicas", "Checks if all streams have healthy replicas")
                                .withDefault("true"),
                        durationFlag(
                                        "replica-seen-critical",
                                        "Critical threshold for when a stream replica should have been seen, as a"
                                                + " duration")
                                .withDefault("5s"),
                        intFlag(
                                        "replica-lag-critical",
                                        "Critical threshold for how many operations behind a peer can be")
                                .withDefault("200"))
                .action(ServerChecks::checkJetStream);
    }

    private static CliCommand<CliAction> server() {
        return CliCommand.<CliAction>named("server", "Checks a NATS Server health")
                .longHelp(MULTIPLE_CHECKS_HELP + THRESHOLDS_HELP + INVERSION_HELP)
                .flags(
                        CliFlag.string("name", "Server name to require in the result"),
                        intFlag("cpu-warn", "Warning threshold for CPU usage, in percent"),
                        intFlag("cpu-critical", "Critical threshold for CPU usage, in percent"),
                        intFlag("mem-warn", "Warning threshold for Memory usage, in bytes"),
                        intFlag("mem-critical", "Critical threshold Memory CPU usage, in bytes"),
                        intFlag("conn-warn", "Warning threshold for connections, supports inversion"),
                        intFlag("conn-critical", "Critical threshold for connections, supports inversion"),
                        intFlag(
                                "subs-warn",
                                "Warning threshold for number of active subscriptions, supports inversion"),
                        intFlag(
                                "subs-critical",
                                "Critical threshold for number of active subscriptions, supports inversion"),
                        durationFlag("uptime-warn", "Warning threshold for server uptime as duration"),
                        durationFlag("uptime-critical", "Critical threshold for server uptime as duration"),
                        CliFlag.bool("auth-required", "Checks that authentication is enabled"),
                        CliFlag.bool("tls-required", "Checks that TLS is required"),
                        CliFlag.bool("js-required", "Checks that JetStream is enabled"),
                        durationFlag("tls-cert-warn", "Warning threshold for TLS certificate expiry like 1d3h5m"),
                        durationFlag("tls-cert-crit", "Critical threshold for TLS certificate expiry like 1d3h5m"))
                .requireFlags("name")
                .action(ServerChecks::checkServer);
    }

    private static CliCommand<CliAction> bucket() {
        return CliCommand.<CliAction>named("kv", "Checks a NATS KV Bucket")
                .longHelp(MULTIPLE_CHECKS_HELP + "# " + THRESHOLDS_HELP + INVERSION_HELP)
                .flags(
                        CliFlag.string("bucket", "Checks a specific bucket"),
                        intFlag("values-critical", "Critical threshold for number of values in the bucket")
                                .withDefault("-1"),
                        intFlag("values-warn", "Warning threshold for number of values in the bucket")
                                .withDefault("-1"),
                        CliFlag.string("key", "Requires a key to have any non-delete value set"))
                .requireFlags("bucket")
                .action(KvCheck::run);
    }

    private static CliFlag intFlag(String name, String help) {
        return CliFlag.of(ValueType.INT, name, help);
    }

    private static CliFlag durationFlag(String name, String help) {
        return CliFlag.of(ValueType.DURATION, name, help);
    }

    private static CliFlag percentFlag(String name, String severity, String resource) {
        return intFlag(name, severity + " threshold for " + resource + ", in percent of limit");
    }
}
