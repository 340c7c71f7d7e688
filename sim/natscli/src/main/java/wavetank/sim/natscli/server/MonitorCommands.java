package wavetank.sim.natscli.server;

import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;

/** Command definitions (names, flags and help) of the {@code nats server} commands that query monitoring endpoints. */
public final class MonitorCommands {
    private static final String LIMIT_HELP = "Limit the responses to a certain amount of servers";

    private MonitorCommands() {}

    static CliCommand<CliAction> info() {
        return CliCommand.<CliAction>named("info", "Show information about a single server")
                .aliases("i")
                .arguments(PositionalArgument.string("server", "Server ID or Name to inspect"))
                .action(MonitorReportActions::info);
    }

    static CliCommand<CliAction> reportHealth() {
        return withServerFilterFlags(CliCommand.<CliAction>named("health", "Report on Server health")
                        .arguments(PositionalArgument.of(ValueType.INT, "limit", LIMIT_HELP))
                        .flags(
                                CliFlag.negatable(
                                                "js-enabled", "Checks that JetStream should be enabled on all servers")
                                        .withShortName('J'),
                                CliFlag.negatable(
                                                "server-only",
                                                "Restricts the health check to the JetStream server only, do not check"
                                                        + " streams and consumers")
                                        .withShortName('S'),
                                CliFlag.string("account", "Check only a specific Account"),
                                CliFlag.string("stream", "Check only a specific Stream"),
                                CliFlag.string("consumer", "Check only a specific Consumer")))
                .action(MonitorReportActions::health);
    }

    static CliCommand<CliAction> reportUsage(String name, String help, CliAction action) {
        return withServerFilterFlags(CliCommand.<CliAction>named(name, help)
                        .arguments(PositionalArgument.of(ValueType.INT, "limit", LIMIT_HELP)))
                .flags(CliFlag.bool("json", "Produce JSON output").withShortName('j'))
                .action(action);
    }

    static CliCommand<CliAction> reportRoutes() {
        return withServerFilterFlags(CliCommand.<CliAction>named("routes", "Report on Route (Cluster) connections")
                        .aliases("route")
                        .arguments(PositionalArgument.of(ValueType.INT, "limit", LIMIT_HELP))
                        .flags(CliFlag.choice(
                                "sort",
                                "Sort by a specific property (server,cluster,name,account,subs,in-bytes,out-bytes)",
                                "server",
                                "cluster",
                                "name",
                                "account",
                                "subs",
                                "in-bytes",
                                "out-bytes")))
                .action(MonitorReportActions::routes);
    }

    static CliCommand<CliAction> reportGateways() {
        return withServerFilterFlags(
                        CliCommand.<CliAction>named("gateways", "Repost on Gateway (Super Cluster) connections")
                                .aliases("super", "gateway")
                                .arguments(PositionalArgument.of(ValueType.INT, "limit", LIMIT_HELP))
                                .flags(
                                        CliFlag.string("filter-name", "Limits responses to a certain name"),
                                        CliFlag.choice(
                                                        "sort",
                                                        "Sorts by a specific property (server,cluster)",
                                                        "server",
                                                        "cluster")
                                                .withDefault("cluster")))
                .action(MonitorReportActions::gateways);
    }

    static CliCommand<CliAction> reportConnections() {
        return withServerFilterFlags(CliCommand.<CliAction>named("connections", "Report on connections")
                        .aliases("conn", "connz", "conns")
                        .arguments(PositionalArgument.of(ValueType.INT, "limit", LIMIT_HELP))
                        .flags(
                                CliFlag.string("account", "Limit report to a specific account"),
                                connectionSortFlag(),
                                topFlag(),
                                subjectFlag(),
                                usernameFlag(),
                                stateFlag(),
                                closedReasonFlag(),
                                CliFlag.string("filter", "Expression based filter for connections")))
                .flags(CliFlag.bool("json", "Produce JSON output").withShortName('j'))
                .action(ConnectionReportActions::serverConnections);
    }

    static CliCommand<CliAction> reportAccounts() {
        return withServerFilterFlags(CliCommand.<CliAction>named("accounts", "Report on account activity")
                        .aliases("acct")
                        .arguments(
                                PositionalArgument.string("account", "Account to produce a report for"),
                                PositionalArgument.of(ValueType.INT, "limit", LIMIT_HELP))
                        .flags(
                                CliFlag.choice(
                                                "sort",
                                                "Sort by a specific property"
                                                        + " (in-bytes,out-bytes,in-msgs,out-msgs,conns,subs)",
                                                "in-bytes",
                                                "out-bytes",
                                                "in-msgs",
                                                "out-msgs",
                                                "conns",
                                                "subs")
                                        .withDefault("subs"),
                                topFlag()))
                .flags(CliFlag.bool("json", "Produce JSON output").withShortName('j'))
                .action(ConnectionReportActions::accounts);
    }

    static CliCommand<CliAction> reportLeafnodes() {
        return withServerFilterFlags(CliCommand.<CliAction>named("leafnodes", "Report on Leafnode connections")
                        .aliases("leaf", "leafz")
                        .arguments(PositionalArgument.of(ValueType.INT, "limit", LIMIT_HELP))
                        .flags(
                                CliFlag.string("account", "Produce the report for a specific account"),
                                CliFlag.choice(
                                        "sort",
                                        "Sort by a specific property"
                                                + " (server,name,account,subs,in-bytes,out-bytes,in-msgs,out-msgs)",
                                        "server",
                                        "name",
                                        "account",
                                        "subs",
                                        "in-bytes",
                                        "out-bytes",
                                        "in-msgs",
                                        "out-msgs")))
                .action(ConnectionReportActions::leafNodes);
    }

    /** Defines {@code account report connections}. */
    public static CliCommand<CliAction> accountConnections() {
        return CliCommand.<CliAction>named("connections", "Report on connections")
                .aliases("conn", "connz", "conns")
                .flags(connectionSortFlag(), topFlag(), subjectFlag(), usernameFlag())
                .flags(CliFlag.bool("reverse", "Reverse sort connections").withShortName('R'))
                .flags(stateFlag(), closedReasonFlag())
                .action(ConnectionReportActions::accountConnections);
    }

    private static CliFlag topFlag() {
        return CliFlag.of(ValueType.INT, "top", "Limit results to the top results")
                .withDefault("1000");
    }

    private static CliFlag subjectFlag() {
        return CliFlag.string(
                "subject", "Limits responses only to those connections with matching subscription interest");
    }

    private static CliFlag usernameFlag() {
        return CliFlag.string(
                "username", "Limits responses only to those connections for a specific authentication username");
    }

    private static CliFlag stateFlag() {
        return CliFlag.choice(
                        "state",
                        "Limits responses only to those connections that are in a specific state (open, closed, all)",
                        "open",
                        "closed",
                        "all")
                .withDefault("open");
    }

    private static CliFlag closedReasonFlag() {
        return CliFlag.string("closed-reason", "Filter results based on a closed reason")
                .withPlaceholder("REASON");
    }

    private static CliFlag connectionSortFlag() {
        return CliFlag.choice(
                        "sort",
                        "Sort by a specific property (in-bytes,out-bytes,in-msgs,out-msgs,uptime,cid,subs)",
                        "in-bytes",
                        "out-bytes",
                        "in-msgs",
                        "out-msgs",
                        "uptime",
                        "cid",
                        "subs")
                .withDefault("subs");
    }

    private static CliCommand<CliAction> withServerFilterFlags(CliCommand<CliAction> command) {
        return command.flags(
                CliFlag.string("host", "Limit the report to a specific NATS server"),
                CliFlag.string("cluster", "Limit the report to a specific Cluster"),
                CliFlag.string("tags", "Limit the report to nodes matching certain tags")
                        .asRepeatable(),
                CliFlag.of(ValueType.INT, "watch", "Display the results and update it every (WATCH) seconds"));
    }

    // ---- server request

    static CliCommand<CliAction> requestAccounts() {
        return commandWithWaitArgument("accounts", "Show account details", "accountz", "acct")
                .flags(CliFlag.string("account", "Retrieve information for a specific account"))
                .action(MonitorRequestActions::accounts);
    }

    private static CliCommand<CliAction> commandWithWaitArgument(String name, String help, String... aliases) {
        return CliCommand.<CliAction>named(name, help)
                .aliases(aliases)
                .arguments(PositionalArgument.of(ValueType.UINT32, "wait", "Wait for a certain number of responses"));
    }

    static CliCommand<CliAction> requestConnections() {
        return commandWithWaitArgument("connections", "Show connection details", "conn", "connz")
                .flags(
                        CliFlag.choice(
                                        "sort",
                                        "Sort by a specific property",
                                        "cid",
                                        "start",
                                        "subs",
                                        "pending",
                                        "msgs_to",
                                        "msgs_from",
                                        "bytes_to",
                                        "bytes_from",
                                        "last",
                                        "idle",
                                        "uptime",
                                        "stop",
                                        "reason",
                                        "rtt")
                                .withDefault("cid"),
                        CliFlag.bool("subscriptions", "Show subscriptions"),
                        CliFlag.of(ValueType.UINT64, "filter-cid", "Filter on a specific CID")
                                .withPlaceholder("CID"),
                        CliFlag.choice(
                                        "filter-state",
                                        "Filter on a specific account state (open, closed, all)",
                                        "open",
                                        "closed",
                                        "all")
                                .withDefault("open"),
                        CliFlag.string("filter-user", "Filter on a specific username")
                                .withPlaceholder("USER"),
                        CliFlag.string("filter-account", "Filter on a specific account")
                                .withPlaceholder("ACCOUNT"),
                        CliFlag.string(
                                        "filter-subject",
                                        "Limits responses only to those connections with matching subscription"
                                                + " interest")
                                .withPlaceholder("SUBJECT"),
                        CliFlag.bool("filter-empty", "Only shows responses that have connections")
                                .withDefault("false"))
                .action(MonitorRequestActions::connections);
    }

    static CliCommand<CliAction> requestGateways() {
        return commandWithWaitArgument("gateways", "Show gateway details", "gateway", "gwy", "gatewayz")
                .arguments(PositionalArgument.string("filter-name", "Filter results on gateway name")
                        .withPlaceholder("NAME"))
                .flags(
                        CliFlag.string("filter-account", "Show only a certain account in account detail")
                                .withPlaceholder("ACCOUNT"),
                        CliFlag.bool("accounts", "Show account detail"),
                        CliFlag.negatable("subscriptions", "Show subscription details")
                                .withDefault("true"))
                .action(MonitorRequestActions::gateways);
    }

    static CliCommand<CliAction> requestQueues() {
        return CliCommand.<CliAction>named("ipqueue", "Show IP Queue details")
                .aliases("ipq", "ipqueuesz")
                .flags(
                        CliFlag.negatable("all", "Shows all available information")
                                .withDefault("true"),
                        CliFlag.string("filter", "Filter results for specific queues"))
                .action(MonitorRequestActions::queues);
    }

    static CliCommand<CliAction> requestHealth() {
        return commandWithWaitArgument("jetstream-health", "Request JetStream health status", "healthz")
                .flags(
                        CliFlag.negatable("js-enabled", "Checks that JetStream should be enabled on all servers")
                                .withShortName('J'),
                        CliFlag.negatable(
                                        "server-only",
                                        "Restricts the health check to the JetStream server only, do not check streams"
                                                + " and consumers")
                                .withShortName('S'),
                        CliFlag.string("account", "Check only a specific Account"),
                        CliFlag.string("stream", "Check only a specific Stream"),
                        CliFlag.string("consumer", "Check only a specific Consumer"),
                        CliFlag.negatable("details", "Include extended details about all failures")
                                .withDefault("true"))
                .action(MonitorRequestActions::health);
    }

    static CliCommand<CliAction> requestKick() {
        return CliCommand.<CliAction>named("kick", "Disconnects a client immediately")
                .arguments(PositionalArgument.of(ValueType.UINT64, "client", "The Client ID to disconnect")
                        .withPlaceholder("ID")
                        .asRequired())
                .arguments(PositionalArgument.string("server", "The Server ID to disconnect the client from")
                        .withPlaceholder("SERVER_ID")
                        .asRequired())
                .action(MonitorRequestActions::kick);
    }

    static CliCommand<CliAction> requestLeafnodes() {
        return commandWithWaitArgument("leafnodes", "Show leafnode details", "leaf", "leafz")
                .flags(CliFlag.bool("subscriptions", "Show subscription detail"))
                .action(MonitorRequestActions::leafnodes);
    }

    static CliCommand<CliAction> requestRaft() {
        return CliCommand.<CliAction>named("raft", "Show RAFT state details")
                .aliases("raftz")
                .flags(
                        CliFlag.string("account", "Filters on an specific account"),
                        CliFlag.string("group", "Filters on a specific group"))
                .action(MonitorRequestActions::raft);
    }

    static CliCommand<CliAction> requestRoutes() {
        return commandWithWaitArgument("routes", "Show route details", "route", "routez")
                .flags(CliFlag.bool("subscriptions", "Show subscription detail"))
                .action(MonitorRequestActions::routes);
    }

    static CliCommand<CliAction> requestSubscriptions() {
        return commandWithWaitArgument("subscriptions", "Show subscription information", "sub", "subsz")
                .flags(
                        CliFlag.bool("detail", "Include detail about all subscriptions"),
                        CliFlag.string("filter-account", "Filter on a specific account")
                                .withPlaceholder("ACCOUNT"),
                        CliFlag.string("filter-subject", "Filter based on subscriptions matching this subject")
                                .withPlaceholder("SUBJECT"))
                .action(MonitorRequestActions::subscriptions);
    }

    static CliCommand<CliAction> requestVariables() {
        return commandWithWaitArgument("variables", "Show runtime variables", "var", "varz")
                .action(MonitorRequestActions::variables);
    }
}
