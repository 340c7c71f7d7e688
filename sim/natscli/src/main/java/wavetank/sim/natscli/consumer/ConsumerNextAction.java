package wavetank.sim.natscli.consumer;

import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.AssetNames;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.DeliveryMetadata;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.format.Humanize;

/** Implementation of {@code consumer next}: pulls messages one at a time, then prints and acknowledges each. */
final class ConsumerNextAction {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT);

    private final CliSession session;
    private final ParsedArgs args;
    private final String stream;
    private final String consumer;

    private ConsumerNextAction(CliSession session) {
        this.session = session;
        this.args = session.args();
        this.stream = args.argument("stream");
        this.consumer = args.argument("consumer");
    }

    static int run(CliSession session) throws CommandException {
        ConsumerNextAction action = new ConsumerNextAction(session);
        JsmClient api = session.jetStream();
        Optional<ConsumerInfo> cachedInfo =
                new AssetSelector(session, api, false).findConsumer(action.stream, action.consumer);
        for (int i = 0; i < session.args().number("count"); i++) {
            action.fetchOne(api, cachedInfo);
        }
        return 0;
    }

    private void fetchOne(JsmClient api, Optional<ConsumerInfo> cachedInfo) throws CommandException {
        AssetNames.checkStream(stream);
        AssetNames.checkConsumer(consumer);
        long expiresNanos = session.timeoutMicros() * 1_000;
        Payload body = RequestWriter.write(new ApiRequest.Next(1, expiresNanos, false, 0, 0));
        String subject = api.apiSubject("CONSUMER.MSG.NEXT." + stream + "." + consumer);
        session.trace(">>> " + subject);
        session.trace(body.text());
        CliConnection.RequestResult result =
                session.connection().request(subject, Headers.NONE, body, session.timeoutMicros());
        if (!(result instanceof CliConnection.RequestResult.Success success)) {
            requirePullConsumer(api, cachedInfo);
            if (result instanceof CliConnection.RequestResult.NoResponders) {
                printAndAcknowledge(new CliConnection.Message(Headers.of("Status", "503"), Payload.EMPTY));
                return;
            }
            throw CommandException.fatal("no message received: nats: timeout");
        }
        printAndAcknowledge(success.message());
    }

    /** Fails if the consumer is a push consumer, which does not serve pull requests. */
    private void requirePullConsumer(JsmClient api, Optional<ConsumerInfo> cachedInfo) throws CommandException {
        ConsumerInfo info;
        try {
            info = cachedInfo.isPresent() ? cachedInfo.get() : api.consumerInfo(stream, consumer);
        } catch (CommandException e) {
            throw e.withContext("could not load consumer " + GoText.quote(consumer));
        }
        if (!info.config().deliverSubject().isEmpty()) {
            throw CommandException.fatal("consumer " + GoText.quote(consumer) + " is not a Pull consumer");
        }
    }

    private void printAndAcknowledge(CliConnection.Message message) throws CommandException {
        if (!args.isTrue("raw")) {
            session.printLine(heading(message));
            if (!message.headers().isEmpty()) {
                session.print("\nHeaders:\n\n");
                message.headers().fields().forEach(f -> session.printLine("  " + f.name() + ": " + f.value()));
                session.print("\nData:\n\n");
            }
            session.printLine("");
        }
        session.printLine(message.payload().text());
        acknowledge(message);
    }

    private String heading(CliConnection.Message message) throws CommandException {
        DeliveryMetadata delivery = DeliveryMetadata.parse(message.reply());
        if (delivery == null) {
            return "--- subject: " + message.subject()
                    + (message.reply().isEmpty() ? "" : " reply: " + message.reply());
        }
        return "[" + TIME.format(session.now().atZone(session.zone())) + "] subj: " + message.subject() + " / tries: "
                + delivery.deliveryCount() + " / cons seq: " + delivery.consumerSeq() + " / str seq: "
                + delivery.streamSeq()
                + " / pending: " + Humanize.commas(delivery.pending());
    }

    private void acknowledge(CliConnection.Message message) throws CommandException {
        boolean terminate = args.isTrue("term");
        boolean acknowledge = args.isTrue("ack") && !(terminate && !args.isExplicit("ack"));
        boolean nak = args.isTrue("nak");
        if (terminate && (acknowledge || nak)) {
            throw CommandException.fatal("can not both Acknowledge and Terminate message");
        }
        if (terminate) {
            sendAck(message, "+TERM");
            session.print("\nTerminated message\n");
        } else if (acknowledge || nak) {
            sendAck(message, nak ? "-NAK" : "+ACK");
            if (!args.isTrue("raw")) {
                session.print("\n" + (nak ? "Negative " : "") + "Acknowledged message\n\n");
            }
        }
    }

    private void sendAck(CliConnection.Message message, String ackBody) throws CommandException {
        if (message.reply().isEmpty()) {
            throw CommandException.fatal("could not Acknowledge message: nats: message does not have a reply");
        }
        session.trace(">>> " + message.reply() + ": " + ackBody);
        session.connection().publish(message.reply(), Headers.NONE, Payload.of(ackBody));
    }
}
