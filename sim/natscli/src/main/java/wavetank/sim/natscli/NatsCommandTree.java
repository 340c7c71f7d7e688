package wavetank.sim.natscli;

import java.util.List;
import wavetank.sim.natscli.account.AccountCommands;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.backup.BackupCommands;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.common.UnsimulatedCommands;
import wavetank.sim.natscli.consumer.ConsumerCommands;
import wavetank.sim.natscli.kv.KvCommands;
import wavetank.sim.natscli.object.ObjectCommands;
import wavetank.sim.natscli.pubsub.EventsAction;
import wavetank.sim.natscli.pubsub.PublishCommands;
import wavetank.sim.natscli.pubsub.RttAction;
import wavetank.sim.natscli.pubsub.SubscribeAction;
import wavetank.sim.natscli.server.ServerCommands;
import wavetank.sim.natscli.stream.StreamCommands;

/** The command tree of natscli v0.4.0. */
final class NatsCommandTree {
    private NatsCommandTree() {}

    private static final String HELP =
            """
            NATS Utility

            NATS Server and JetStream administration.

            See 'nats cheat' for a quick cheatsheet of commands
            """;

    private static final List<CliFlag> CONNECTION_FLAGS = List.of(
            CliFlag.string("server", "NATS server urls")
                    .withShortName('s')
                    .withPlaceholder("URL")
                    .withEnvVar("NATS_URL"),
            CliFlag.string("user", "Username or Token").withPlaceholder("USER").withEnvVar("NATS_USER"),
            CliFlag.string("password", "Password").withPlaceholder("PASSWORD").withEnvVar("NATS_PASSWORD"),
            CliFlag.string("token", "Token").withPlaceholder("TOKEN").withEnvVar("NATS_TOKEN"),
            CliFlag.string("connection-name", "Nickname to use for the underlying NATS Connection")
                    .withPlaceholder("NAME")
                    .withDefault("NATS CLI Version v0.4.0"),
            CliFlag.string("creds", "User credentials").withPlaceholder("FILE").withEnvVar("NATS_CREDS"),
            CliFlag.string("nkey", "User NKEY").withPlaceholder("FILE").withEnvVar("NATS_NKEY"),
            CliFlag.string("jwt", "User JWT").withPlaceholder("JWT").withEnvVar("NATS_JWT"),
            CliFlag.string("seed", "User seed").withPlaceholder("SEED").withEnvVar("NATS_SEED"),
            CliFlag.of(ValueType.FILE, "tlscert", "TLS public certificate")
                    .withPlaceholder("FILE")
                    .withEnvVar("NATS_CERT"),
            CliFlag.of(ValueType.FILE, "tlskey", "TLS private key")
                    .withPlaceholder("FILE")
                    .withEnvVar("NATS_KEY"),
            CliFlag.of(ValueType.FILE, "tlsca", "TLS certificate authority chain")
                    .withPlaceholder("FILE")
                    .withEnvVar("NATS_CA"),
            CliFlag.negatable("tlsfirst", "Perform TLS handshake before expecting the server greeting"),
            CliFlag.of(ValueType.DURATION, "timeout", "Time to wait on responses from NATS")
                    .withDefault("5s")
                    .withEnvVar("NATS_TIMEOUT"),
            CliFlag.string("socks-proxy", "SOCKS5 proxy for connecting to NATS server")
                    .withPlaceholder("PROXY")
                    .withEnvVar("NATS_SOCKS_PROXY"),
            CliFlag.string("js-api-prefix", "Subject prefix for access to JetStream API")
                    .withPlaceholder("PREFIX"),
            CliFlag.string("js-event-prefix", "Subject prefix for access to JetStream Advisories")
                    .withPlaceholder("PREFIX"),
            CliFlag.string("js-domain", "JetStream domain to access").withPlaceholder("DOMAIN"),
            CliFlag.string("inbox-prefix", "Custom inbox prefix to use for inboxes")
                    .withPlaceholder("PREFIX"),
            CliFlag.string("domain", "JetStream domain to access")
                    .withPlaceholder("DOMAIN")
                    .asHidden(),
            CliFlag.choice(
                            "colors",
                            "Sets a color scheme to use",
                            "blue",
                            "cyan",
                            "double",
                            "green",
                            "magenta",
                            "red",
                            "rounded",
                            "yellow")
                    .withPlaceholder("SCHEME")
                    .withEnvVar("NATS_COLOR"),
            CliFlag.string("context", "Configuration context")
                    .withPlaceholder("NAME")
                    .withEnvVar("NATS_CONTEXT"),
            CliFlag.bool("trace", "Trace API interactions"),
            CliFlag.bool("no-context", "Disable the selected context"));

    /** Builds the root command with the global flags and all subcommands, in help order. */
    static CliCommand<CliAction> root() {
        return CliCommand.<CliAction>named("nats", HELP)
                .flags(
                        CliFlag.bool("help", "Show context-sensitive help").withShortName('h'),
                        CliFlag.bool("version", "Show application version."))
                .flags(CONNECTION_FLAGS)
                .subcommand(CliCommand.<CliAction>named("help", "Show help.")
                        .arguments(PositionalArgument.string("command", "Show help on command.")
                                .asVariadic())
                        .hide())
                .subcommand(AccountCommands.command())
                .subcommand(UnsimulatedCommands.command("audit", "Audit a NATS deployment"))
                .subcommand(UnsimulatedCommands.command("auth", "NATS Decentralized Authentication"))
                .subcommand(UnsimulatedCommands.command("bench", "Benchmark utility"))
                .subcommand(UnsimulatedCommands.command("cheat", "Shows cheats for nats")
                        .hide())
                .subcommand(ConsumerCommands.command())
                .subcommand(UnsimulatedCommands.command("context", "Manage nats configuration contexts")
                        .aliases("ctx"))
                .subcommand(UnsimulatedCommands.command("counter", "Access distributed Counters")
                        .aliases("ctr"))
                .subcommand(UnsimulatedCommands.command("errors", "Error code documentation")
                        .aliases("err", "error"))
                .subcommand(EventsAction.command())
                .subcommand(KvCommands.command())
                .subcommand(UnsimulatedCommands.command("latency", "Perform latency tests between two NATS servers")
                        .aliases("lat"))
                .subcommand(ObjectCommands.command())
                .subcommand(
                        UnsimulatedCommands.command("plugins", "Manage plugins").hide())
                .subcommand(PublishCommands.command())
                .subcommand(UnsimulatedCommands.command("reply", "Generic service reply utility"))
                .subcommand(PublishCommands.request())
                .subcommand(RttAction.command())
                .subcommand(UnsimulatedCommands.command("schema", "Schema tools"))
                .subcommand(ServerCommands.command())
                .subcommand(UnsimulatedCommands.command("service", "Services discovery and management")
                        .aliases("micro"))
                .subcommand(StreamCommands.command(BackupCommands::backup, BackupCommands::restore))
                .subcommand(SubscribeAction.command())
                .subcommand(UnsimulatedCommands.command(
                        "top", "Shows top-like statistic for connections on a specific server"))
                .subcommand(UnsimulatedCommands.command("trace", "Trace message delivery within an NATS network"))
                .subcommand(UnsimulatedCommands.command("traffic", "Monitor NATS network traffic")
                        .hide());
    }
}
