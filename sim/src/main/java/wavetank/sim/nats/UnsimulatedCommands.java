package wavetank.sim.nats;

import wavetank.sim.nats.cli.CliCommand;
import wavetank.sim.nats.cli.PositionalArgument;

/** Commands of the real tool that the simulator lists but does not play. */
final class UnsimulatedCommands {
    /** The last line of their help, whose text is in {@code unplayed-help.txt}. */
    static final String NOTE = "The simulator does not play this command.\n";

    private UnsimulatedCommands() {}

    static CliCommand<CliAction> command(String name, String help) {
        return CliCommand.<CliAction>named(name, help)
                .arguments(PositionalArgument.string("args", "").asVariadic())
                .ignoreUnknownFlags()
                .action(session -> {
                    throw CommandException.of("the simulator does not play the command " + name);
                });
    }
}
