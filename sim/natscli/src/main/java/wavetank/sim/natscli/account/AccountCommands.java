package wavetank.sim.natscli.account;

import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.backup.BackupCommands;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.common.UnsimulatedCommands;
import wavetank.sim.natscli.server.ConnectionReportActions;
import wavetank.sim.natscli.server.MonitorCommands;

/** Command definitions (names, flags and help) of {@code nats account}. */
public final class AccountCommands {
    private AccountCommands() {}

    public static CliCommand<CliAction> command() {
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
