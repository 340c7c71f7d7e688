package wavetank.sim.natscli.pubsub;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.format.Humanize;

/** Expander of Go-style templates such as <code>{{Count}}</code> in subjects, bodies and headers. */
final class MessageTemplates {
    private static final Pattern ACTION = Pattern.compile("\\{\\{\\s*\\.?(\\w+)((?:\\s+\\d{1,7})*)\\s*}}");
    private static final DateTimeFormatter GO_KITCHEN_TIME = DateTimeFormatter.ofPattern("h:mma", Locale.ROOT);
    private static final String ERROR_PREFIX = "template: body:1: ";
    private static final int ID_LENGTH = 22;
    private static final int RANDOM_CHUNK_LENGTH = 64;

    private MessageTemplates() {}

    /**
     * Expands a template.
     *
     * @param messageNumber the message number, starting at 1
     * @throws CommandException with the message of Go's template package if the template is invalid
     */
    static String expand(CliSession session, String text, int messageNumber) throws CommandException {
        Matcher action = ACTION.matcher(text);
        StringBuilder expanded = new StringBuilder();
        while (action.find()) {
            String value = evaluate(session, action.group(1), action.group(2).strip(), messageNumber);
            action.appendReplacement(expanded, Matcher.quoteReplacement(value));
        }
        String trailingText = action.appendTail(new StringBuilder()).toString();
        if (trailingText.contains("{{")) {
            throw CommandException.of(ERROR_PREFIX + "unclosed action");
        }
        return expanded.append(trailingText).toString();
    }

    /**
     * Expands a body or subject template. If it is invalid, logs the error and returns the text unchanged.
     *
     * @param label name of the template in the log line
     */
    static String expandOrKeep(CliSession session, String label, String text, int messageNumber)
            throws CommandException {
        if (!session.args().isTrue("templates")) {
            return text;
        }
        try {
            return expand(session, text, messageNumber);
        } catch (CommandException e) {
            session.log("Could not parse " + label + " template: " + e.message());
            return text;
        }
    }

    private static String evaluate(CliSession session, String name, String arguments, int messageNumber)
            throws CommandException {
        Instant now = session.now();
        return switch (name) {
            case "Count", "Cnt" -> Integer.toString(messageNumber);
            case "Unix" -> Long.toString(now.getEpochSecond());
            case "UnixNano" -> Long.toString(now.getEpochSecond() * 1_000_000_000 + now.getNano());
            case "TimeStamp" -> Humanize.rfc3339(now.truncatedTo(ChronoUnit.SECONDS), session.zone());
            case "Time" -> GO_KITCHEN_TIME.format(now.atZone(session.zone()));
            case "ID" -> session.uniqueId(ID_LENGTH);
            case "Random" -> random(session, arguments);
            default -> throw CommandException.of(ERROR_PREFIX + "function " + GoText.quote(name) + " not defined");
        };
    }

    private static String random(CliSession session, String arguments) throws CommandException {
        String[] limits = arguments.split("\\s+");
        if (limits.length != 2) {
            throw CommandException.of("template: body: wrong number of args for Random: want 2 got "
                    + (arguments.isEmpty() ? 0 : limits.length));
        }
        int firstBound = Integer.parseInt(limits[0]);
        int secondBound = Integer.parseInt(limits[1]);
        int min = Math.min(firstBound, secondBound);
        int length = min + Integer.parseInt(session.uniqueId(6), 16) % (Math.abs(firstBound - secondBound) + 1);
        StringBuilder text = new StringBuilder(length + RANDOM_CHUNK_LENGTH);
        while (text.length() < length) {
            text.append(session.uniqueId(RANDOM_CHUNK_LENGTH));
        }
        return text.substring(0, length);
    }
}
