package wavetank.sim.cli.support;

import java.io.IOException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;
import wavetank.sim.natscli.prompt.PromptTheme;
import wavetank.sim.natscli.prompt.Prompter;
import wavetank.sim.shell.TerminalPrompter;

/** A terminal prompter that opens the terminal only for the first prompt, because opening it is slow. */
public final class LazyTerminalPrompter implements Prompter, AutoCloseable {
    private final boolean color;
    private PromptTheme theme = PromptTheme.MODERN;
    private @Nullable Terminal terminal;

    public LazyTerminalPrompter(boolean color) {
        this.color = color;
    }

    @Override
    public boolean isInteractive() {
        return true;
    }

    @Override
    public void setTheme(PromptTheme newTheme) {
        theme = newTheme;
    }

    @Override
    public String input(Input question) throws AbortedException {
        return delegate().input(question);
    }

    @Override
    public boolean confirm(Confirm question) throws AbortedException {
        return delegate().confirm(question);
    }

    @Override
    public String select(Select question) throws AbortedException {
        return delegate().select(question);
    }

    @Override
    public String readLine() {
        try {
            return delegate().readLine();
        } catch (AbortedException e) {
            return "";
        }
    }

    private Prompter delegate() throws AbortedException {
        Terminal openTerminal = terminal;
        if (openTerminal == null) {
            try {
                openTerminal = TerminalBuilder.builder().system(true).build();
            } catch (IOException e) {
                throw new AbortedException("cannot read from the terminal");
            }
            terminal = openTerminal;
        }
        TerminalPrompter prompter = new TerminalPrompter(openTerminal, color);
        prompter.setTheme(theme);
        return prompter;
    }

    @Override
    public void close() {
        Terminal openTerminal = terminal;
        if (openTerminal != null) {
            try {
                openTerminal.close();
            } catch (IOException e) {
                // The process is about to exit, which releases the terminal anyway.
            }
        }
    }
}
