package wavetank.sim.natscli.pubsub;

import java.util.Optional;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/**
 * Source of the bodies that {@code publish} and {@code request} send: the body argument, all of stdin, or each line of
 * stdin.
 */
final class PayloadSource {
    private final CliSession session;
    private final ParsedArgs args;
    private final boolean byLine;
    private boolean exhausted;

    PayloadSource(CliSession session) {
        this.session = session;
        this.args = session.args();
        this.byLine = args.string("send-on").equals("newline");
    }

    /**
     * Returns whether bodies come from stdin: there is no body argument, and there is a terminal or
     * {@code --force-stdin}.
     */
    boolean readsStdin() {
        return !args.hasArgument("body") && (session.hasTerminal() || args.isTrue("force-stdin"));
    }

    boolean readsStdinByLine() {
        return readsStdin() && byLine;
    }

    void logIfReadingStdin() throws CommandException {
        if (readsStdin() && !args.isTrue("quiet")) {
            session.log("Reading payload from STDIN");
        }
    }

    /** Returns the next body, or empty if there are no more. */
    Optional<String> next() {
        if (exhausted) {
            return Optional.empty();
        }
        if (!readsStdin()) {
            exhausted = true;
            return Optional.of(args.argument("body"));
        }
        String body = byLine ? session.readLine() : readRemaining();
        exhausted = !byLine || !body.endsWith("\n");
        return body.isEmpty() ? Optional.empty() : Optional.of(byLine ? body.replaceFirst("\r?\n$", "") : body);
    }

    private String readRemaining() {
        StringBuilder text = new StringBuilder();
        for (String line = session.readLine(); !line.isEmpty(); line = session.readLine()) {
            text.append(line);
        }
        return text.toString();
    }
}
