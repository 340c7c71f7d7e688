package wavetank.sim.natscli.client;

import java.util.function.Consumer;
import wavetank.sim.natscli.prompt.Prompter;

/**
 * The standard streams and terminal properties of a command. If both sinks are the same, stdout and stderr interleave
 * as on a terminal.
 *
 * @param out stdout
 * @param err stderr
 * @param terminalWidth terminal columns; 0 if stdout is not a terminal
 * @param terminalHeight terminal rows; 0 if unknown
 * @param color whether to write color escape sequences
 */
public record CommandIo(
        Consumer<String> out,
        Consumer<String> err,
        Prompter prompter,
        int terminalWidth,
        int terminalHeight,
        boolean color) {
    /** Creates an instance with an unknown terminal height. */
    public CommandIo(Consumer<String> out, Consumer<String> err, Prompter prompter, int terminalWidth, boolean color) {
        this(out, err, prompter, terminalWidth, 0, color);
    }

    /** Returns a non-interactive instance without a terminal. */
    public static CommandIo piped(Consumer<String> out, Consumer<String> err) {
        return new CommandIo(out, err, Prompter.none(), 0, false);
    }

    public CommandIo withPrompter(Prompter replacement) {
        return new CommandIo(out, err, replacement, terminalWidth, terminalHeight, color);
    }
}
