package wavetank.sim.natscli.format;

import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.Comparator;
import java.util.Locale;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;

/** Messages as {@code stream get} and {@code request} show them. On stdout; natscli v0.4.0 in every style. */
public final class MessageFormatter {
    /** Go's {@code Time.String} in UTC: as many digits of a second as there are. */
    private static final DateTimeFormatter GO_TIME = new DateTimeFormatterBuilder()
            .appendPattern("yyyy-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral(" +0000 UTC")
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private MessageFormatter() {}

    /** A body and the empty lines after it: two, unless it ends with a line. */
    public static String formatBody(Payload payload) {
        return payload.size() == 0 ? "nil body\n\n\n" : withTrailingBlankLines(payload.text());
    }

    /** The same of any text. */
    public static String withTrailingBlankLines(String text) {
        return withTrailingNewline(text) + (text.endsWith("\n") ? "\n" : "\n\n");
    }

    /** A text that ends with a line. */
    public static String withTrailingNewline(String text) {
        return text.endsWith("\n") ? text : text + "\n";
    }

    /** What comes before the body of a message that a stream keeps, of that age. */
    public static String formatStoredHeading(String stream, ApiResponse.StoredMessage message, Duration age) {
        return "Item: " + stream + "#" + message.seq() + " received " + GO_TIME.format(message.time()) + " ("
                + Humanize.duration(CliStyle.MODERN, age.toNanos())
                + ") on Subject " + message.subject() + "\n\n" + formatHeaders(message.headers());
    }

    private static String formatHeaders(Headers headers) {
        return headers.isEmpty() ? "" : "Headers:\n" + formatHeaders("  ", headers);
    }

    /** Lines of headers with an empty one after them; nothing for none. */
    public static String formatHeaders(String indent, Headers headers) {
        StringBuilder block = new StringBuilder();
        headers.fields().stream()
                .sorted(Comparator.comparing(Headers.Header::name))
                .forEach(field -> block.append(indent)
                        .append(field.name())
                        .append(": ")
                        .append(field.value())
                        .append('\n'));
        return headers.isEmpty() ? "" : block.append('\n').toString();
    }
}
