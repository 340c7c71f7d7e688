package wavetank.sim.natscli.client;

import java.util.function.Consumer;
import wavetank.sim.natscli.prompt.Prompter;

/**
 * Where a command's text goes. Both sinks may be one, then lines of stdout and stderr mix as on a terminal.
 *
 * @param out stdout
 * @param err stderr
 * @param terminalWidth columns of the terminal on stdout, 0 when it is none
 * @param terminalHeight its rows, 0 when there is none or it does not tell
 * @param color whether escape sequences are wanted
 */
public record CommandIo(
        Consumer<String> out,
        Consumer<String> err,
        Prompter prompter,
        int terminalWidth,
        int terminalHeight,
        boolean color) {
    /** A terminal that does not tell how high it is. */
    public CommandIo(Consumer<String> out, Consumer<String> err, Prompter prompter, int terminalWidth, boolean color) {
        this(out, err, prompter, terminalWidth, 0, color);
    }

    /** No terminal and nobody to ask. */
    public static CommandIo piped(Consumer<String> out, Consumer<String> err) {
        return new CommandIo(out, err, Prompter.none(), 0, false);
    }

    public CommandIo withPrompter(Prompter replacement) {
        return new CommandIo(out, err, replacement, terminalWidth, terminalHeight, color);
    }
}
