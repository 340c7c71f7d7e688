package wavetank.sim.natscli.server;

import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.check.CheckCommands;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.common.UnsimulatedCommands;

/** Command definitions (names, flags and help) of {@code nats server}. */
public final class ServerCommands {
    private ServerCommands() {}

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("server", "Server information")
                .aliases("srv", "sys", "system")
                .subcommand(UnsimulatedCommands.command("account", "Interact with accounts")
                        .aliases("acct"))
                .subcommand(CheckCommands.command())
                .subcommand(cluster())
                .subcommand(UnsimulatedCommands.command("config", "Interact with server configuration"))
                .subcommand(UnsimulatedCommands.command("generate", "Generate server configurations")
                        .aliases("gen"))
                .subcommand(UnsimulatedCommands.command("graph", "Show graphs for a single server"))
                .subcommand(MonitorCommands.info())
                .subcommand(list())
                .subcommand(UnsimulatedCommands.command("mappings", "Test subject mapping patterns")
                        .aliases("mapping"))
                .subcommand(UnsimulatedCommands.command("passwd", "Creates encrypted passwords for use in NATS Server")
                        .aliases("mkpasswd", "pass", "password"))
                .subcommand(ping())
                .subcommand(report())
                .subcommand(request())
                .subcommand(ServerWatchAction.command())
                .subcommand(UnsimulatedCommands.command("stream-check", "Check and display stream information")
                        .hide())
                .subcommand(UnsimulatedCommands.command("consumer-check", "Check and display consumer information")
                        .hide());
    }

    private static CliCommand<CliAction> cluster() {
        return CliCommand.<CliAction>named("cluster", "Manage JetStream Clustering")
                .aliases("r", "raft")
                .subcommand(UnsimulatedCommands.command("balance", "Balance cluster connections"))
                .subcommand(clusterStepDown())
                .subcommand(clusterPeerRemove());
    }

    private static CliCommand<CliAction> clusterStepDown() {
        return CliCommand.<CliAction>named(
                        "step-down", "Force a new leader election by standing down the current meta leader")
                .aliases("stepdown", "sd", "elect", "down", "d")
                .flags(
                        CliFlag.string("cluster", "Request placement of the leader in a specific cluster"),
                        CliFlag.string("tags", "Request placement of the leader on nodes with specific tag(s)")
                                .asRepeatable(),
                        CliFlag.string("host", "Request placement of the leader on a specific node"),
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.bool("force", "Force leader step down ignoring current leader")
                                .withShortName('f'))
                .action(MetaClusterActions::stepDown);
    }

    private static CliCommand<CliAction> clusterPeerRemove() {
        return CliCommand.<CliAction>named("peer-remove", "Removes a server from a JetStream cluster")
                .aliases("rm", "pr")
                .arguments(
                        PositionalArgument.string("name", "The Server Name or ID to remove from the JetStream cluster")
                                .asRequired())
                .flags(
                        CliFlag.bool("force", "Force removal without prompting").withShortName('f'),
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'))
                .action(MetaClusterActions::peerRemove);
    }

    private static CliCommand<CliAction> list() {
        return CliCommand.<CliAction>named("list", "List known servers")
                .aliases("ls")
                .arguments(PositionalArgument.of(ValueType.UINT32, "expect", "How many servers to expect"))
                .flags(
                        CliFlag.bool("json", "Produce JSON output").withShortName('j'),
                        CliFlag.choice(
                                        "sort",
                                        "Sort servers by a specific key"
                                                + " (name,cluster,conns,subs,routes,gws,mem,cpu,slow,uptime,rtt",
                                        "name",
                                        "cluster",
                                        "conns",
                                        "conn",
                                        "subs",
                                        "sub",
                                        "routes",
                                        "route",
                                        "gw",
                                        "mem",
                                        "cpu",
                                        "slow",
                                        "uptime",
                                        "rtt")
                                .withDefault("rtt"),
                        CliFlag.bool("reverse", "Reverse sort servers").withShortName('R'),
                        CliFlag.negatable("compact", "Compact server names").withDefault("true"))
                .action(ServerReportActions::list);
    }

    private static CliCommand<CliAction> ping() {
        return CliCommand.<CliAction>named("ping", "Ping all servers")
                .arguments(PositionalArgument.of(ValueType.UINT32, "expect", "How many servers to expect"))
                .flags(
                        CliFlag.bool("graph", "Produce a response distribution graph"),
                        CliFlag.bool("id", "Include the Server ID in the output"))
                .action(ServerReportActions::ping);
    }

    private static CliCommand<CliAction> report() {
        return CliCommand.<CliAction>named("report", "Report on various server metrics")
                .aliases("rep")
                .flags(CliFlag.bool("reverse", "Reverse sort connections").withShortName('R'))
                .subcommand(MonitorCommands.reportAccounts())
                .subcommand(MonitorCommands.reportConnections())
                .subcommand(MonitorCommands.reportUsage("cpu", "Report on CPU usage", MonitorReportActions::cpu))
                .subcommand(MonitorCommands.reportGateways())
                .subcommand(MonitorCommands.reportHealth())
                .subcommand(reportJetstream())
                .subcommand(MonitorCommands.reportLeafnodes())
                .subcommand(MonitorCommands.reportUsage("mem", "Report on Memory usage", MonitorReportActions::memory))
                .subcommand(MonitorCommands.reportRoutes())
                .subcommand(DowngradeReportAction.command());
    }

    private static CliCommand<CliAction> reportJetstream() {
        return CliCommand.<CliAction>named("jetstream", "Report on JetStream activity")
                .aliases("jsz", "js")
                .arguments(PositionalArgument.of(
                        ValueType.INT, "limit", "Limit the responses to a certain amount of servers"))
                .flags(
                        CliFlag.string("account", "Produce the report for a specific account"),
                        CliFlag.choice(
                                        "sort",
                                        "Sort by a specific property"
                                                + " (name,cluster,streams,consumers,msgs,mbytes,mem,file,api,err",
                                        "name",
                                        "cluster",
                                        "streams",
                                        "consumers",
                                        "msgs",
                                        "mbytes",
                                        "bytes",
                                        "mem",
                                        "file",
                                        "store",
                                        "api",
                                        "err")
                                .withDefault("cluster"),
                        CliFlag.negatable("compact", "Compact server names").withDefault("true"),
                        CliFlag.bool("leaders", "Show details about cluster leaders")
                                .withShortName('l'),
                        CliFlag.string("host", "Limit the report to a specific NATS server"),
                        CliFlag.string("cluster", "Limit the report to a specific Cluster"),
                        CliFlag.string("tags", "Limit the report to nodes matching certain tags")
                                .asRepeatable(),
                        CliFlag.of(ValueType.INT, "watch", "Display the results and update it every (WATCH) seconds"))
                .action(ServerReportActions::jetStream);
    }

    private static CliCommand<CliAction> request() {
        return CliCommand.<CliAction>named("request", "Request monitoring data from a specific server")
                .aliases("req")
                .flags(
                        CliFlag.of(ValueType.INT, "limit", "Limit the responses to a certain amount of records")
                                .withDefault("2048"),
                        CliFlag.of(ValueType.INT, "offset", "Start at a certain record")
                                .withDefault("0"),
                        CliFlag.string("name", "Limit to servers matching a server name"),
                        CliFlag.string("host", "Limit to servers matching a server host name"),
                        CliFlag.string("cluster", "Limit to servers matching a cluster name"),
                        CliFlag.string("tags", "Limit to servers with these configured tags")
                                .asRepeatable())
                .subcommand(MonitorCommands.requestAccounts())
                .subcommand(MonitorCommands.requestConnections())
                .subcommand(MonitorCommands.requestGateways())
                .subcommand(MonitorCommands.requestQueues())
                .subcommand(MonitorCommands.requestHealth())
                .subcommand(requestJetstream())
                .subcommand(MonitorCommands.requestKick())
                .subcommand(MonitorCommands.requestLeafnodes())
                .subcommand(UnsimulatedCommands.command("profile", "Run a profile"))
                .subcommand(MonitorCommands.requestRaft())
                .subcommand(MonitorCommands.requestRoutes())
                .subcommand(MonitorCommands.requestSubscriptions())
                .subcommand(MonitorCommands.requestVariables());
    }

    private static CliCommand<CliAction> requestJetstream() {
        return CliCommand.<CliAction>named("jetstream", "Show JetStream details")
                .aliases("jsz", "js")
                .arguments(PositionalArgument.of(ValueType.UINT32, "wait", "Wait for a certain number of responses"))
                .flags(
                        CliFlag.string("account", "Show statistics scoped to a specific account"),
                        CliFlag.bool("accounts", "Include details about accounts"),
                        CliFlag.bool("streams", "Include details about Streams"),
                        CliFlag.bool("consumer", "Include details about Consumers"),
                        CliFlag.bool("config", "Include details about configuration"),
                        CliFlag.bool("raft", "Include details about raft groups"),
                        CliFlag.bool("leader", "Request a response from the Meta-group leader only"),
                        CliFlag.bool("stream-leader", "Request a response from Stream leaders only"),
                        CliFlag.bool("all", "Include accounts, streams, consumers and configuration"))
                .action(JszRequestAction::jetStream);
    }
}
