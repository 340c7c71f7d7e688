package wavetank.sim.natscli.stream;

import java.time.Duration;
import wavetank.core.api.ApiResponse;
import wavetank.sim.gocompat.GoStrconv;
import wavetank.sim.json.NatsCliJson;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.BodyFormatter;
import wavetank.sim.natscli.common.Confirmations;
import wavetank.sim.natscli.format.MessageFormatter;
import wavetank.sim.natscli.prompt.Prompter;

/** Implementations of {@code stream get} and {@code stream rmm}, which act on single messages. */
final class StreamMessageActions {
    private static final long NO_SEQUENCE = -1;

    private StreamMessageActions() {}

    static int get(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        String stream = new AssetSelector(session, api, false)
                .selectStream(args.argument("stream"))
                .name();
        String subject = args.string("last-for");
        long sequence = sequenceToGet(session, subject);
        if (sequence == NO_SEQUENCE && subject.isEmpty()) {
            subject = prompt(
                    session, "subject", new Prompter.Input("Subject to retrieve last message for", "", "", false));
        }
        ApiResponse.StoredMessage message;
        try {
            message = api.getMessage(stream, Math.max(sequence, 0), sequence == NO_SEQUENCE ? subject : "");
        } catch (CommandException e) {
            throw CommandException.of("could not retrieve " + stream + "#" + sequence + ": " + e.message());
        }
        if (args.isTrue("json")) {
            session.printLine(NatsCliJson.storedMessage(message));
        } else {
            Duration age = Duration.between(message.time(), session.now());
            session.print(MessageFormatter.formatStoredHeading(stream, message, age));
            session.print(new BodyFormatter(session).formatBlock(message.data(), message.subject(), stream));
        }
        return 0;
    }

    private static long sequenceToGet(CliSession session, String subject) throws CommandException {
        String id = session.args().argument("id");
        if (id.isEmpty() && !subject.isEmpty()) {
            return NO_SEQUENCE;
        }
        return parseSequence(
                id.isEmpty()
                        ? prompt(session, "input", new Prompter.Input("Message Sequence to retrieve", "", "-1", false))
                        : id);
    }

    static int rmm(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        String stream = new AssetSelector(session, api, false)
                .selectStream(args.argument("stream"))
                .name();
        String id = args.argument("id");
        if (id.isEmpty()) {
            id = prompt(session, "input", new Prompter.Input("Message Sequence to remove", "", "", true));
        }
        long sequence = parseSequence(id);
        if (sequence <= 0) {
            throw CommandException.of("sequence number is required");
        }
        if (!args.isTrue("force")
                && !Confirmations.confirm(session, "Really remove message " + sequence + " from Stream " + stream)) {
            return 0;
        }
        api.deleteMessage(stream, sequence);
        return 0;
    }

    /**
     * Prompts for a value.
     *
     * @param label name of the value in the error message
     */
    private static String prompt(CliSession session, String label, Prompter.Input question) throws CommandException {
        try {
            return session.prompt(question);
        } catch (CommandException e) {
            throw CommandException.of("invalid " + label + ": " + e.message());
        }
    }

    private static long parseSequence(String text) throws CommandException {
        try {
            return GoStrconv.parseInt64(text);
        } catch (GoStrconv.InvalidNumberException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }
}
