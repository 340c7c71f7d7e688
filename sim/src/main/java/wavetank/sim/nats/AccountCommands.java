package wavetank.sim.nats;

import wavetank.sim.nats.cli.CliCommand;

/** {@code nats account …}: names, flags and help. */
final class AccountCommands {
    private AccountCommands() {}

    static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("account", "Account information and status")
                .aliases("a")
                .subcommand(info())
                .subcommand(report())
                .subcommand(BackupCommands.accountBackup())
                .subcommand(BackupCommands.accountRestore())
                .subcommand(UnsimulatedCommands.command("tls", "Report TLS chain for connected server"));
    }

    private static CliCommand<CliAction> report() {
        return CliCommand.<CliAction>named("report", "Report on account metrics")
                .aliases("rep")
                .subcommand(MonitorCommands.accountConnections())
                .subcommand(CliCommand.<CliAction>named("statistics", "Report on server statistics")
                        .aliases("stats", "statsz")
                        .action(ConnectionReportActions::statistics));
    }

    private static CliCommand<CliAction> info() {
        return CliCommand.<CliAction>named("info", "Account information")
                .aliases("nfo")
                .action(AccountInfoAction::info);
    }
}
