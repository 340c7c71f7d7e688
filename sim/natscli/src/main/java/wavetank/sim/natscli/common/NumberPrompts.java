package wavetank.sim.natscli.common;

import wavetank.sim.gocompat.GoStrconv;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.prompt.Prompter;

/** Prompts for numeric input. */
public final class NumberPrompts {
    private NumberPrompts() {}

    /** Prompts for an integer (natscli {@code askOneInt}). */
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
     * Prompts for a size in bytes; 0 means unlimited (natscli {@code askOneBytes}).
     *
     * @param requiredMessage message printed before prompting again if the size is not positive; empty if unlimited is
     *     allowed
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
