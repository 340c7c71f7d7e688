package wavetank.sim.natscli.prompt;

import java.util.List;
import java.util.function.Supplier;

/** Who answers the questions of a command. */
public interface Prompter {
    /**
     * A line of text.
     *
     * @param help shown on demand, or empty
     * @param defaultValue the answer when nothing is entered, or empty
     * @param required asks again as long as nothing is entered
     */
    record Input(String message, String help, String defaultValue, boolean required) {}

    /** Yes or no; {@code defaultValue} when nothing is entered. */
    record Confirm(String message, boolean defaultValue) {}

    /** One of {@code options}; {@code defaultValue} has the focus at first, the first option when it is empty. */
    record Select(String message, List<String> options, String defaultValue, String help) {
        public Select {
            options = List.copyOf(options);
        }

        /** The answer when nothing is chosen. */
        public String defaultOption() {
            return defaultValue.isEmpty() ? options.get(0) : defaultValue;
        }
    }

    /** The question was left without an answer; the message is the tool's, for example {@code interrupt}. */
    final class AbortedException extends Exception {
        public AbortedException(String message) {
            super(message);
        }
    }

    /** Whether anybody is there to ask. If not, no question is asked, and the command ends with the real tool's text. */
    boolean isInteractive();

    /** How the questions that follow look where they can be painted. */
    default void setTheme(PromptTheme theme) {}

    String input(Input question) throws AbortedException;

    boolean confirm(Confirm question) throws AbortedException;

    String select(Select question) throws AbortedException;

    /** The next line that is typed without being asked for, its end included; empty at the end of the input. */
    default String readLine() {
        return "";
    }

    /** Nobody: output is no terminal and there are no scripted answers. */
    static Prompter none() {
        return piped(() -> "");
    }

    /** Nobody, but stdin has these lines, with their ends; after the last they are empty. */
    static Prompter piped(Supplier<String> lines) {
        return new NonInteractivePrompter(lines);
    }
}
