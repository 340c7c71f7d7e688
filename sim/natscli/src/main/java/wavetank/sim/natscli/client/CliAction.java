package wavetank.sim.natscli.client;

/** What a command does; gives the exit status. */
@FunctionalInterface
public interface CliAction {
    int run(CliSession session) throws CommandException;
}
