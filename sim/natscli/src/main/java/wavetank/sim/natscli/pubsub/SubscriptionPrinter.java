package wavetank.sim.natscli.pubsub;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.json.NatsCliJson;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.DeliveryMetadata;
import wavetank.sim.natscli.common.BodyFormatter;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.format.MessageFormatter;

/** Output of {@code subscribe}: prints messages formatted or raw, or dumps them as JSON to files or stdout. */
final class SubscriptionPrinter {
    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss.SSSSSS", Locale.ROOT);
    private static final String STDOUT = "-";
    private static final int FILES_PER_PROGRESS_DOT = 100;

    private final CliSession session;
    private final ParsedArgs args;
    private final BodyFormatter bodyFormatter;
    private final String dumpDirectory;
    private final Instant start;

    SubscriptionPrinter(CliSession session) throws CommandException {
        this.session = session;
        this.args = session.args();
        this.bodyFormatter = new BodyFormatter(session);
        this.dumpDirectory = args.string("dump");
        this.start = session.now();
    }

    /**
     * Prints a core NATS message.
     *
     * @param response the matched response for {@code --match-replies}, or null
     */
    void printCoreMessage(CliConnection.Message message, CliConnection.@Nullable Message response, long messageNumber) {
        traceReplySubject(message);
        DeliveryMetadata delivery = DeliveryMetadata.parse(message.reply());
        if (!dumpDirectory.isEmpty()) {
            String name = Long.toString(delivery == null ? messageNumber : delivery.streamSeq());
            dump(message, name, messageNumber);
            if (response != null) {
                dump(response, name + "_reply", messageNumber);
            }
        } else if (args.isTrue("raw")) {
            session.print(bodyFormatter.formatLines(message.payload()));
            session.print(response == null ? "" : response.payload().text() + "\n");
        } else {
            String linePrefix = "[#" + messageNumber + "]"
                    + formatTimestamp(session.requireConnection().now(), start);
            String reply = message.reply().isEmpty() ? "" : " with reply " + GoText.quote(message.reply());
            session.printLine(linePrefix + " Received on " + GoText.quote(message.subject()) + reply);
            printContent(message);
            if (response != null) {
                session.printLine(linePrefix + " Matched reply on " + GoText.quote(response.subject()));
                printHeadersAndBody(response);
            }
        }
    }

    /** Prints a message that a consumer delivered. */
    void printConsumerMessage(CliConnection.Message message, DeliveryMetadata delivery, long messageNumber) {
        traceReplySubject(message);
        if (!dumpDirectory.isEmpty()) {
            dump(message, Long.toString(delivery.streamSeq()), messageNumber);
        } else if (args.isTrue("raw")) {
            session.print(bodyFormatter.formatLines(message.payload()));
        } else {
            session.printLine("[#" + messageNumber + "]" + formatTimestamp(delivery.time(), delivery.time())
                    + " Received JetStream message: stream: " + delivery.stream()
                    + " seq: " + Humanize.commas(delivery.streamSeq())
                    + " / pending: " + Humanize.commas(delivery.pending())
                    + " / subject: " + message.subject()
                    + " / time: " + Humanize.localTime(delivery.time(), session.zone()));
            printContent(message);
        }
    }

    /** Prints a message from a direct get, whose headers hold its stream, sequence and time. */
    void printDirectMessage(CliConnection.Message message, long messageNumber) {
        String sequence = message.headers().get("Nats-Sequence");
        if (!dumpDirectory.isEmpty()) {
            dump(message, sequence, messageNumber);
        } else if (args.isTrue("raw")) {
            session.print(bodyFormatter.formatLines(message.payload()));
        } else {
            Instant time = Instant.parse(message.headers().get("Nats-Time-Stamp"));
            session.printLine("[#" + messageNumber + "]"
                    + formatTimestamp(session.requireConnection().now(), start)
                    + " Received JetStream message (direct): stream: "
                    + message.headers().get("Nats-Stream")
                    + " seq " + sequence
                    + " / subject: " + message.subject()
                    + " / time: " + Humanize.localTime(time, session.zone()));
            printContent(message);
        }
    }

    private void traceReplySubject(CliConnection.Message message) {
        if (session.isTraceEnabled() && !message.reply().isEmpty()) {
            session.printLine("<<< Reply Subject: " + message.reply());
        }
    }

    private void printContent(CliConnection.Message message) {
        if (!args.isTrue("subjects-only")) {
            printHeadersAndBody(message);
        }
    }

    private void printHeadersAndBody(CliConnection.Message message) {
        session.print(MessageFormatter.formatHeaders("", message.headers()));
        session.print(
                args.isTrue("headers-only") ? "" : bodyFormatter.formatBlock(message.payload(), message.subject(), ""));
    }

    /**
     * Returns the time that follows the message number with {@code --timestamp} or {@code --delta-time}, or an empty
     * string without these flags.
     *
     * @param since reference time for {@code --delta-time}
     */
    private String formatTimestamp(Instant time, Instant since) {
        if (args.isTrue("timestamp")) {
            return " @ " + TIMESTAMP_FORMAT.format(time.atZone(session.zone()));
        }
        Duration elapsed = Duration.between(since, session.requireConnection().now());
        return args.isTrue("delta-time") ? " @ " + Humanize.goDuration(elapsed.toNanos()) : "";
    }

    // ---- dumps

    private void dump(CliConnection.Message message, String name, long messageNumber) {
        Payload body;
        try {
            body = bodyFormatter.translate(message.payload(), "", "");
        } catch (BodyFormatter.TranslationException e) {
            session.logWhileConnected(String.valueOf(e.getMessage()));
            return;
        }
        String json = NatsCliJson.dumpedMessage(message.subject(), message.reply(), message.headers(), body);
        if (dumpDirectory.equals(STDOUT)) {
            session.print(json + "\0");
            return;
        }
        try {
            session.files().write(dumpDirectory + "/" + name + ".json", json);
        } catch (IOException e) {
            session.logWhileConnected("Could not save message: " + e.getMessage());
        }
        session.print(messageNumber % FILES_PER_PROGRESS_DOT == 0 ? "." : "");
    }
}
