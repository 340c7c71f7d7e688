package wavetank.sim.natscli.client;

/** The implementation of one CLI command. */
@FunctionalInterface
public interface CliAction {
    /**
     * Runs the command.
     *
     * @return the exit status
     * @throws CommandException if the command fails
     */
    int run(CliSession session) throws CommandException;
}
