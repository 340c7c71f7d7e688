package wavetank.sim.natscli.pubsub;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.NatsGoClient;
import wavetank.sim.natscli.format.Humanize;

/**
 * Implementation of {@code publish --atomic}: publishes the lines of stdin as one batch that the stream stores
 * completely or not at all.
 */
final class AtomicBatchPublisher {
    private static final int ID_LENGTH = 22;
    private static final int MIN_API_LEVEL = 2;

    private record BatchMessage(String subject, Headers headers, Payload body) {}

    private final CliSession session;
    private final ParsedArgs args;
    private final PayloadSource bodies;
    private final List<BatchMessage> messages = new ArrayList<>();

    AtomicBatchPublisher(CliSession session, PayloadSource bodies) {
        this.session = session;
        this.args = session.args();
        this.bodies = bodies;
    }

    void run() throws CommandException {
        if (!bodies.readsStdinByLine()) {
            throw CommandException.of("atomic batch publishing requires JetStream and STDIN with --send-on=newline");
        }
        JsmClient api = new JsmClient(session);
        if (api.accountInfo().api().level() < MIN_API_LEVEL) {
            throw CommandException.of("Atomic Batch Publishing requires NATS Server 2.12");
        }
        for (Optional<String> line = bodies.next(); line.isPresent(); line = bodies.next()) {
            for (int i = 1; i <= Math.max(1, args.number("count")); i++) {
                add(line.get(), i);
            }
        }
        if (messages.isEmpty()) {
            throw CommandException.of("no messages to publish");
        }
        NatsGoClient natsGo = new NatsGoClient(session, api);
        String subject = args.argument("subject");
        String stream = natsGo.streamNameBySubject(subject);
        if (!natsGo.streamInfo(stream).config().allowAtomic()) {
            throw CommandException.of(
                    "atomic publishing is not allowed for stream " + stream + " with subject " + subject);
        }
        sendBatch(subject);
    }

    private void add(String line, int messageNumber) throws CommandException {
        String subject = MessageTemplates.expandOrKeep(session, "subject", args.argument("subject"), messageNumber);
        Payload body = Payload.of(MessageTemplates.expandOrKeep(session, "body", line, messageNumber));
        messages.add(new BatchMessage(
                subject, PublishAction.parseHeaders(session, args.strings("header"), messageNumber), body));
        if (!args.isTrue("quiet")) {
            session.log("Adding " + body.size() + " bytes to batch on subject " + GoText.quote(subject));
        }
    }

    /**
     * Sends the batch. The first message is sent as a request, so that the command fails early if the stream rejects
     * batches. As in the real CLI, the commit message carries only the body of the last line, without user headers.
     */
    private void sendBatch(String subject) throws CommandException {
        String id = session.uniqueId(ID_LENGTH);
        int lastSequence = messages.size();
        for (int i = 1; i < lastSequence; i++) {
            BatchMessage message = messages.get(i - 1);
            Headers headers = message.headers().with("Nats-Batch-Id", id).with("Nats-Batch-Sequence", "" + i);
            if (i > 1) {
                session.connection().publish(message.subject(), headers, message.body());
                continue;
            }
            Payload response = PublishAction.requestAck(session, message.subject(), headers, message.body());
            if (response.size() > 0) {
                PublishAction.parseAck(response);
            }
        }
        Headers headers = Headers.of("Nats-Batch-Commit", "1")
                .with("Nats-Batch-Id", id)
                .with("Nats-Batch-Sequence", "" + lastSequence);
        ApiResponse.PubAck ack = PublishAction.parseAck(PublishAction.requestAck(
                session, subject, headers, messages.get(lastSequence - 1).body()));
        if (!args.isTrue("quiet")) {
            session.log("Wrote batch ID: " + ack.batch() + " Messages: " + Humanize.commas(ack.count()) + " Sequence: "
                    + Humanize.commas(ack.seq())
                    + (ack.domain().isEmpty() ? "" : " Domain: " + GoText.quote(ack.domain())));
        }
    }
}
