package wavetank.sim.shell;

import java.util.List;
import java.util.function.Consumer;
import wavetank.sim.natscli.prompt.PromptTheme;
import wavetank.sim.natscli.prompt.Prompter;

/** A prompter that records the user's replies so that they can be replayed. */
final class RecordingPrompter implements Prompter {
    private final Prompter delegate;
    private final List<String> answers;

    RecordingPrompter(Prompter delegate, Consumer<String> stdout, List<String> answers) {
        this.delegate = delegate instanceof LinePrompter lines ? lines.printingTo(stdout) : delegate;
        this.answers = answers;
    }

    @Override
    public boolean isInteractive() {
        return delegate.isInteractive();
    }

    @Override
    public void setTheme(PromptTheme theme) {
        delegate.setTheme(theme);
    }

    @Override
    public String readLine() {
        String line = delegate.readLine();
        if (!line.isEmpty()) {
            answers.add(line.replaceFirst("\n$", ""));
        }
        return line;
    }

    @Override
    public String input(Input question) throws AbortedException {
        String answer = delegate.input(question);
        answers.add(answer);
        return answer;
    }

    @Override
    public boolean confirm(Confirm question) throws AbortedException {
        boolean answer = delegate.confirm(question);
        answers.add(answer ? "y" : "n");
        return answer;
    }

    @Override
    public String select(Select question) throws AbortedException {
        String answer = delegate.select(question);
        answers.add(answer);
        return answer;
    }
}
