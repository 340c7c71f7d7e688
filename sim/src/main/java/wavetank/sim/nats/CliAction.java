package wavetank.sim.nats;

/** What a command does; gives the exit status. */
@FunctionalInterface
interface CliAction {
    int run(CliSession session) throws CommandException;
}
