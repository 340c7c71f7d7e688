package wavetank.sim.natscli.client;

import java.io.IOException;
import wavetank.core.api.common.Payload;

/** Launcher of external programs: the {@code --translate} filter and the user's editor. */
public interface ProgramRunner {
    /**
     * The result of a finished program.
     *
     * @param output its combined stdout and stderr
     */
    record ProcessResult(int status, Payload output) {}

    /**
     * Runs a command line without a shell and waits for it to exit.
     *
     * @param input the program's stdin
     * @throws IOException if it cannot be started; the message matches that of Go's {@code exec}
     */
    ProcessResult run(String commandLine, Payload input) throws IOException;

    /** Opens the text in an editor and returns the edited text. */
    default String edit(String editor, String text) throws IOException {
        throw new IOException("an editor is not available in this mode");
    }

    /** Returns a runner that refuses to start any program. */
    static ProgramRunner none() {
        return (commandLine, input) -> {
            throw new IOException("scenarios cannot run external programs; use wavetank nats or wavetank shell");
        };
    }
}
