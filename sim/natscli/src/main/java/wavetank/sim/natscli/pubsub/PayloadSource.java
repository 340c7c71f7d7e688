package wavetank.sim.natscli.pubsub;

import java.util.Optional;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/** The bodies that {@code publish} and {@code request} send: that of the command line, or stdin, whole or line by line. */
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

    /** As at a terminal, where a body that is missing is asked for by waiting for it. */
    boolean readsStdin() {
        return !args.hasArgument("body") && (session.hasTerminal() || args.isTrue("force-stdin"));
    }

    boolean isByLine() {
        return readsStdin() && byLine;
    }

    /** Says that stdin is read, if it is. */
    void logIfReadingStdin() throws CommandException {
        if (readsStdin() && !args.isTrue("quiet")) {
            session.log("Reading payload from STDIN");
        }
    }

    /** Empty: that was all. */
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
        StringBuilder all = new StringBuilder();
        for (String line = session.readLine(); !line.isEmpty(); line = session.readLine()) {
            all.append(line);
        }
        return all.toString();
    }
}
