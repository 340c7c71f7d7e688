package wavetank.sim.natscli.backup;

import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;

/** Command definitions (names, flags and help) for backing up and restoring a stream or an account. */
public final class BackupCommands {
    private BackupCommands() {}

    public static CliCommand<CliAction> backup() {
        return CliCommand.<CliAction>named("backup", "Creates a backup of a stream over the NATS network")
                .aliases("snapshot")
                .arguments(
                        PositionalArgument.string("stream", "Stream to backup").asRequired(), target())
                .flags(
                        progress(),
                        CliFlag.bool("check", "Checks the stream for health prior to backup"),
                        consumers(),
                        CliFlag.string("chunk-size", "Sets a specific chunk size that the server will send"),
                        CliFlag.string("window-size", "Sets a specific window size that the server will send"))
                .action(BackupActions::backupStream);
    }

    public static CliCommand<CliAction> restore() {
        return CliCommand.<CliAction>named("restore", "Restore a stream over the NATS network")
                .arguments(PositionalArgument.string("file", "The directory holding the backup to restore")
                        .asRequired())
                .flags(
                        progress(),
                        CliFlag.of(
                                ValueType.FILE, "config", "Load a different configuration when restoring the stream"),
                        cluster(),
                        tag(),
                        CliFlag.of(ValueType.INT64, "replicas", "Override how many replicas of the data to create"))
                .action(RestoreActions::restore);
    }

    public static CliCommand<CliAction> accountBackup() {
        return CliCommand.<CliAction>named("backup", "Creates a backup of all JetStream Streams over the NATS network")
                .aliases("snapshot")
                .arguments(target())
                .flags(
                        CliFlag.bool("check", "Checks the Stream for health prior to backup"),
                        consumers(),
                        CliFlag.bool("force", "Perform backup without prompting")
                                .withShortName('f'),
                        CliFlag.bool("critical-warnings", "Treat warnings as failures")
                                .withShortName('w'))
                .action(BackupActions::backupAccount);
    }

    public static CliCommand<CliAction> accountRestore() {
        return CliCommand.<CliAction>named("restore", "Restore an account backup over the NATS network")
                .arguments(PositionalArgument.string("directory", "The directory holding the account backup to restore")
                        .asRequired())
                .flags(cluster(), tag())
                .action(RestoreActions::restoreAccount);
    }

    private static PositionalArgument target() {
        return PositionalArgument.string("target", "Directory to create the backup in")
                .asRequired();
    }

    private static CliFlag progress() {
        return CliFlag.negatable("progress", "Enables or disables progress reporting using a progress bar")
                .withDefault("true");
    }

    private static CliFlag consumers() {
        return CliFlag.negatable("consumers", "Enable or disable consumer backups")
                .withDefault("true");
    }

    private static CliFlag cluster() {
        return CliFlag.string("cluster", "Place the stream in a specific cluster");
    }

    private static CliFlag tag() {
        return CliFlag.string("tag", "Place the stream on servers that has specific tags (pass multiple times)")
                .asRepeatable();
    }
}
