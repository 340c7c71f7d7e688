package wavetank.sim.natscli;

import java.io.IOException;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import wavetank.sim.shell.TerminalPrompter;

/** Program that replays all captured prompt sessions in turn on its own terminal. */
final class PromptReplayMain {
    /** Marker written after each session. */
    static final char SESSION_END = '\u0004';

    private PromptReplayMain() {}

    public static void main(String[] args) throws IOException {
        try (Terminal terminal = TerminalBuilder.builder().system(true).build()) {
            for (PromptCapture session : PromptCapture.all()) {
                session.replay(new TerminalPrompter(terminal, true), text -> write(terminal, text));
                write(terminal, String.valueOf(SESSION_END));
            }
        }
    }

    private static void write(Terminal terminal, String text) {
        terminal.writer().print(text);
        terminal.flush();
    }
}
