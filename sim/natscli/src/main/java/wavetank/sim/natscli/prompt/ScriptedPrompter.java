package wavetank.sim.natscli.prompt;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/**
 * Answers written down before: of a scenario's {@code run}, or the lines after a command in a shell without terminal. Each
 * question prints exactly one line: input and select their final form with the default filled in, confirm the question and
 * the answer as given.
 */
public final class ScriptedPrompter implements Prompter {
    /** The script does not fit the questions; a mistake in the scenario, not of the command. */
    public static final class ScriptMismatchException extends RuntimeException {
        ScriptMismatchException(String message) {
            super(message);
        }
    }

    private final Deque<String> script;
    private final Consumer<String> out;

    /** @param out stdout of the command */
    public ScriptedPrompter(List<String> script, Consumer<String> out) {
        this.script = new ArrayDeque<>(script);
        this.out = out;
    }

    /** Answers that no question has taken. */
    public List<String> unusedAnswers() {
        return List.copyOf(script);
    }

    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public String input(Input question) {
        String scripted = next(question.message());
        String value = scripted.isEmpty() ? question.defaultValue() : scripted;
        if (value.isEmpty() && question.required()) {
            throw new ScriptMismatchException(
                    "the question \"" + question.message() + "\" needs an answer that is not empty");
        }
        print(question.message() + " " + value);
        return value;
    }

    @Override
    public boolean confirm(Confirm question) {
        String scripted = next(question.message());
        boolean value = parseConfirmation(question, scripted);
        print(question.message() + (question.defaultValue() ? " (Y/n) " : " (y/N) ") + scripted);
        return value;
    }

    private static boolean parseConfirmation(Confirm question, String scripted) {
        return switch (scripted.toLowerCase(Locale.ROOT)) {
            case "" -> question.defaultValue();
            case "y", "yes" -> true;
            case "n", "no" -> false;
            default ->
                throw new ScriptMismatchException("the question \"" + question.message()
                        + "\" takes y, n or an empty answer, not \"" + scripted + "\"");
        };
    }

    @Override
    public String select(Select question) {
        String scripted = next(question.message());
        String value = scripted.isEmpty() ? question.defaultOption() : scripted;
        if (!question.options().contains(value)) {
            throw new ScriptMismatchException("the question \"" + question.message() + "\" has no option \"" + scripted
                    + "\", only " + String.join(", ", question.options()));
        }
        print(question.message() + " " + value);
        return value;
    }

    @Override
    public String readLine() {
        String line = script.poll();
        return line == null ? "" : line + "\n";
    }

    private String next(String message) {
        String value = script.poll();
        if (value == null) {
            throw new ScriptMismatchException("no answer is left for the question \"" + message + "\"");
        }
        return value;
    }

    private void print(String line) {
        out.accept(("? " + line).stripTrailing() + "\n");
    }
}
