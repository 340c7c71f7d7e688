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

/**
 * Formatter of messages for {@code stream get}, {@code request} and {@code subscribe}. Every style uses the natscli
 * v0.4.0 layout.
 */
public final class MessageFormatter {
    /** Go's {@code Time.String} in UTC, without trailing zeros in the fraction. */
    private static final DateTimeFormatter GO_TIME = new DateTimeFormatterBuilder()
            .appendPattern("yyyy-MM-dd HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral(" +0000 UTC")
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private MessageFormatter() {}

    /** Formats a body followed by two blank lines, or by one if the body ends with a newline. */
    public static String formatBody(Payload payload) {
        return payload.size() == 0 ? "nil body\n\n\n" : withTrailingBlankLines(payload.text());
    }

    /** Appends blank lines to a string, as {@link #formatBody} does. */
    public static String withTrailingBlankLines(String text) {
        return withTrailingNewline(text) + (text.endsWith("\n") ? "\n" : "\n\n");
    }

    /** Appends a newline unless the string ends with one. */
    public static String withTrailingNewline(String text) {
        return text.endsWith("\n") ? text : text + "\n";
    }

    /** Formats the heading and the headers of a stored message. */
    public static String formatStoredHeading(String stream, ApiResponse.StoredMessage message, Duration age) {
        return "Item: " + stream + "#" + message.seq() + " received " + GO_TIME.format(message.time()) + " ("
                + Humanize.duration(CliStyle.MODERN, age.toNanos())
                + ") on Subject " + message.subject() + "\n\n" + formatHeaders(message.headers());
    }

    private static String formatHeaders(Headers headers) {
        return headers.isEmpty() ? "" : "Headers:\n" + formatHeaders("  ", headers);
    }

    /** Formats headers, sorted by name and followed by a blank line; empty if there are none. */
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
