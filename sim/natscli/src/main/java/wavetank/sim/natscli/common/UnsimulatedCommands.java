package wavetank.sim.natscli.common;

import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CommandException;

/** Placeholders for commands of the real CLI that appear in help but are not simulated. */
public final class UnsimulatedCommands {
    /** The line that their help prints. */
    public static final String NOTE = "The simulator does not play this command.\n";

    private UnsimulatedCommands() {}

    public static CliCommand<CliAction> command(String name, String help) {
        return CliCommand.<CliAction>named(name, help)
                .arguments(PositionalArgument.string("args", "").asVariadic())
                .ignoreUnknownFlags()
                .action(session -> {
                    throw CommandException.of("the simulator does not play the command " + name);
                });
    }
}
