package wavetank.sim.natscli.prompt;

import java.util.function.Supplier;

/** Prompter for sessions without a terminal. Every prompt fails, so callers check {@link #isInteractive()} first. */
final class NonInteractivePrompter implements Prompter {
    private final Supplier<String> lines;

    NonInteractivePrompter(Supplier<String> lines) {
        this.lines = lines;
    }

    @Override
    public String readLine() {
        return lines.get();
    }

    @Override
    public boolean isInteractive() {
        return false;
    }

    @Override
    public String input(Input question) throws AbortedException {
        throw noTerminal();
    }

    @Override
    public boolean confirm(Confirm question) throws AbortedException {
        throw noTerminal();
    }

    @Override
    public String select(Select question) throws AbortedException {
        throw noTerminal();
    }

    private static AbortedException noTerminal() {
        return new AbortedException("cannot prompt for user input without a terminal");
    }
}
