package wavetank.sim.run.command;

/**
 * The result of a {@code nats} CLI command.
 *
 * @param exit exit status
 * @param text stdout and stderr, interleaved in the order written
 */
public record CommandResult(int exit, String stdout, String stderr, String text) {}
