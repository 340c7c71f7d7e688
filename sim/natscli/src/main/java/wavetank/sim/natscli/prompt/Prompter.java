package wavetank.sim.natscli.prompt;

import java.util.List;
import java.util.function.Supplier;

/** Displays a command's prompts and reads the user's responses. */
public interface Prompter {
    /**
     * A prompt for one line of text.
     *
     * @param help text shown on request, or empty
     * @param defaultValue value used if the user enters nothing, or empty
     * @param required whether to prompt again until the value is not empty
     */
    record Input(String message, String help, String defaultValue, boolean required) {}

    /**
     * A yes/no prompt.
     *
     * @param defaultValue value used if the user enters nothing
     */
    record Confirm(String message, boolean defaultValue) {}

    /**
     * A prompt to select one option.
     *
     * @param defaultValue initially focused option; empty for the first
     */
    record Select(String message, List<String> options, String defaultValue, String help) {
        public Select {
            options = List.copyOf(options);
        }

        /** Returns the initially focused option. */
        public String defaultOption() {
            return defaultValue.isEmpty() ? options.get(0) : defaultValue;
        }
    }

    /**
     * Thrown when a prompt ends without a response. The message is that of the real CLI, for example {@code interrupt}.
     */
    final class AbortedException extends Exception {
        public AbortedException(String message) {
            super(message);
        }
    }

    /**
     * Returns whether the user can respond to prompts. If not, commands that need input fail with the real CLI's
     * message.
     */
    boolean isInteractive();

    /** Sets the theme of later prompts. Prompters without color output ignore it. */
    default void setTheme(PromptTheme theme) {}

    String input(Input question) throws AbortedException;

    boolean confirm(Confirm question) throws AbortedException;

    String select(Select question) throws AbortedException;

    /** Reads the next line of stdin, including its line terminator. Returns an empty string at the end of the input. */
    default String readLine() {
        return "";
    }

    /** Returns a non-interactive prompter with empty stdin. */
    static Prompter none() {
        return piped(() -> "");
    }

    /**
     * Returns a non-interactive prompter that reads stdin from {@code lines}, which supplies each line with its
     * terminator and then empty strings.
     */
    static Prompter piped(Supplier<String> lines) {
        return new NonInteractivePrompter(lines);
    }
}
