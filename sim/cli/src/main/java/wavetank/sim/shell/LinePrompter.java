package wavetank.sim.shell;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.natscli.prompt.ScriptedPrompter;

/** A prompter that takes the replies to a command's prompts from the following input lines. */
public final class LinePrompter implements Prompter {
    private final Supplier<Optional<String>> lines;
    private final Consumer<String> out;

    /** Creates a prompter. {@code lines} supplies the next line, or empty at end of input. */
    public LinePrompter(Supplier<Optional<String>> lines) {
        this(lines, text -> {});
    }

    private LinePrompter(Supplier<Optional<String>> lines, Consumer<String> out) {
        this.lines = lines;
        this.out = out;
    }

    LinePrompter printingTo(Consumer<String> stdout) {
        return new LinePrompter(lines, stdout);
    }

    private ScriptedPrompter nextAnswer() throws AbortedException {
        String line = lines.get().orElseThrow(() -> new AbortedException("EOF"));
        return new ScriptedPrompter(List.of(line), out);
    }

    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public String readLine() {
        return lines.get().map(line -> line + "\n").orElse("");
    }

    @Override
    public String input(Input question) throws AbortedException {
        return nextAnswer().input(question);
    }

    @Override
    public boolean confirm(Confirm question) throws AbortedException {
        return nextAnswer().confirm(question);
    }

    @Override
    public String select(Select question) throws AbortedException {
        return nextAnswer().select(question);
    }
}
