package wavetank.sim.natscli.common;

import wavetank.sim.gocompat.GoStrconv;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.prompt.Prompter;

/** Questions whose answers are numbers. */
public final class NumberPrompts {
    private NumberPrompts() {}

    /** natscli {@code askOneInt}. */
    public static long promptNumber(CliSession session, String message, String defaultValue, String help)
            throws CommandException {
        session.requireInteractive();
        String input = session.prompt(new Prompter.Input(message, help, defaultValue, true));
        try {
            return GoStrconv.atoi(input);
        } catch (GoStrconv.InvalidNumberException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * natscli {@code askOneBytes}: 0 stands for unlimited.
     *
     * @param requiredMessage what to say before asking again when a size must be given; empty: none need be
     */
    public static long promptBytes(
            CliSession session, String message, String defaultValue, String help, String requiredMessage)
            throws CommandException {
        session.requireInteractive();
        while (true) {
            String input = session.prompt(new Prompter.Input(message, help, defaultValue, true));
            long size = ByteSizeParser.parse(input.equals("-1") ? "0" : input, 64);
            if (requiredMessage.isEmpty() || size > 0) {
                return size;
            }
            session.printLine(requiredMessage);
        }
    }
}
