package wavetank.sim.natscli.client;

import java.io.IOException;
import wavetank.core.api.common.Payload;

/** Other programs: those through which a command may run messages ({@code --translate}), and the user's editor. */
public interface ProgramRunner {
    /**
     * How a program ended.
     *
     * @param output what it wrote on stdout and stderr
     */
    record ProcessResult(int status, Payload output) {}

    /**
     * Runs a command line, without a shell, until it ends.
     *
     * @param input its stdin
     * @throws IOException when it cannot be run; the message says why, as Go's {@code exec} does
     */
    ProcessResult run(String commandLine, Payload input) throws IOException;

    /** A text as it is when the user has closed the editor. */
    default String edit(String editor, String text) throws IOException {
        throw new IOException("no editor can be opened here");
    }

    /** None may be run. */
    static ProgramRunner none() {
        return (commandLine, input) -> {
            throw new IOException("a scenario runs no other programs; ./wavetank nats and the shell do");
        };
    }
}
