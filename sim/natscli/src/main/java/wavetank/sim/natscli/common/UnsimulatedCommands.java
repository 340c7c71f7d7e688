package wavetank.sim.natscli.common;

import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CommandException;

/** Placeholders for commands of the real CLI that appear in help but are not simulated. */
public final class UnsimulatedCommands {
    private UnsimulatedCommands() {}

    /** Defines a command that accepts any arguments and fails when it is run. */
    public static CliCommand<CliAction> command(String name, String help) {
        return CliCommand.<CliAction>named(name, help)
                .arguments(PositionalArgument.string("args", "").asVariadic())
                .ignoreUnknownFlags()
                .replaceHelpPage("This command is not simulated.\n")
                .action(session -> {
                    throw CommandException.of("the " + name + " command is not simulated");
                });
    }
}
