package wavetank.sim.natscli.prompt;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Prompter that takes its answers from a list: those of a scenario's {@code run} step, or the lines after a command in
 * a shell without a terminal.
 *
 * <p>Each prompt prints exactly one line. Input and select prompts print the final value; a confirmation prints the
 * scripted answer unchanged.
 */
public final class ScriptedPrompter implements Prompter {
    /**
     * Thrown when the scripted answers do not match the prompts. This is an error in the script, not in the command.
     */
    public static final class ScriptMismatchException extends RuntimeException {
        ScriptMismatchException(String message) {
            super(message);
        }
    }

    private final Deque<String> script;
    private final Consumer<String> out;

    /**
     * Creates a prompter.
     *
     * @param out the command's stdout
     */
    public ScriptedPrompter(List<String> script, Consumer<String> out) {
        this.script = new ArrayDeque<>(script);
        this.out = out;
    }

    /** Returns the answers that no prompt has consumed. */
    public List<String> unusedAnswers() {
        return List.copyOf(script);
    }

    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public String input(Input question) {
        String scriptedAnswer = nextAnswer(question.message());
        String value = scriptedAnswer.isEmpty() ? question.defaultValue() : scriptedAnswer;
        if (value.isEmpty() && question.required()) {
            throw new ScriptMismatchException("prompt \"" + question.message() + "\" requires a non-empty answer");
        }
        print(question.message() + " " + value);
        return value;
    }

    @Override
    public boolean confirm(Confirm question) {
        String scriptedAnswer = nextAnswer(question.message());
        boolean value = parseConfirmation(question, scriptedAnswer);
        print(question.message() + (question.defaultValue() ? " (Y/n) " : " (y/N) ") + scriptedAnswer);
        return value;
    }

    private static boolean parseConfirmation(Confirm question, String scriptedAnswer) {
        return switch (scriptedAnswer.toLowerCase(Locale.ROOT)) {
            case "" -> question.defaultValue();
            case "y", "yes" -> true;
            case "n", "no" -> false;
            default ->
                throw new ScriptMismatchException("invalid answer \"" + scriptedAnswer + "\" to prompt \""
                        + question.message() + "\": expected y, n or an empty string");
        };
    }

    @Override
    public String select(Select question) {
        String scriptedAnswer = nextAnswer(question.message());
        String value = scriptedAnswer.isEmpty() ? question.defaultOption() : scriptedAnswer;
        if (!question.options().contains(value)) {
            throw new ScriptMismatchException("invalid answer \"" + scriptedAnswer + "\" to prompt \""
                    + question.message() + "\": expected one of " + String.join(", ", question.options()));
        }
        print(question.message() + " " + value);
        return value;
    }

    @Override
    public String readLine() {
        String line = script.poll();
        return line == null ? "" : line + "\n";
    }

    private String nextAnswer(String message) {
        String value = script.poll();
        if (value == null) {
            throw new ScriptMismatchException("no scripted answer left for prompt \"" + message + "\"");
        }
        return value;
    }

    private void print(String line) {
        out.accept(("? " + line).stripTrailing() + "\n");
    }
}
