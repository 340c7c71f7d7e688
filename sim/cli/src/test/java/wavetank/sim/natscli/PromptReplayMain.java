package wavetank.sim.natscli;

import java.io.IOException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import wavetank.sim.shell.TerminalPrompter;

/** A program that plays the captured sessions at the terminal it was started at, one after the other. */
final class PromptReplayMain {
    /** What it writes after each. */
    static final char END = '\u0004';

    private PromptReplayMain() {}

    public static void main(String[] args) throws IOException {
        try (Terminal terminal = TerminalBuilder.builder().system(true).build()) {
            for (PromptCapture session : PromptCapture.all()) {
                session.replay(new TerminalPrompter(terminal, true), text -> write(terminal, text));
                write(terminal, String.valueOf(END));
            }
        }
    }

    private static void write(Terminal terminal, String text) {
        terminal.writer().print(text);
        terminal.flush();
    }
}
