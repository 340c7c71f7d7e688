package wavetank.sim.natscli;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import wavetank.sim.natscli.prompt.Prompter;

/**
 * Prompter that answers with the captured keys and prints each prompt as it remains on the screen after the command
 * ends.
 */
final class FinalScreenPrompter implements Prompter {
    private static final String INTERRUPT = "^C";

    private final Deque<String> keys;
    private final Consumer<String> out;

    FinalScreenPrompter(List<String> keys, Consumer<String> out) {
        this.keys = new ArrayDeque<>(keys);
        this.out = out;
    }

    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public String input(Input question) throws AbortedException {
        String key = nextKey();
        if (key.equals(INTERRUPT)) {
            throw interrupted("");
        }
        String value = key.isEmpty() ? question.defaultValue() : key;
        out.accept(("? " + question.message() + " " + value).stripTrailing() + "\n");
        return value;
    }

    @Override
    public boolean confirm(Confirm question) throws AbortedException {
        String key = nextKey();
        if (key.equals(INTERRUPT)) {
            throw interrupted("? " + question.message() + (question.defaultValue() ? " (Y/n)" : " (y/N)") + "\n");
        }
        boolean value = key.isEmpty() ? question.defaultValue() : key.equals("y");
        out.accept("? " + question.message() + (value ? " Yes" : " No") + "\n");
        return value;
    }

    @Override
    public String select(Select question) throws AbortedException {
        if (nextKey().equals(INTERRUPT)) {
            throw interrupted(options(question));
        }
        out.accept("? " + question.message() + " " + question.defaultOption() + "\n");
        return question.defaultOption();
    }

    private static String options(Select question) {
        StringBuilder out = new StringBuilder("? " + question.message() + "  [Use arrows to move, type to filter]\n");
        for (String option : question.options()) {
            out.append(option.equals(question.defaultOption()) ? "> " : "  ")
                    .append(option)
                    .append('\n');
        }
        return out.toString();
    }

    private AbortedException interrupted(String screen) {
        out.accept(screen);
        return new AbortedException("interrupt");
    }

    private String nextKey() {
        String key = keys.poll();
        return key == null ? INTERRUPT : key;
    }
}
