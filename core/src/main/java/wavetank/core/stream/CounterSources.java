package wavetank.core.stream;

import java.math.BigInteger;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The contributions of source streams to a counter, as a map from stream to subject to total. This is the content of
 * the {@code Nats-Counter-Sources} header, for example <code>{"EAST":{"hits.a":"5"}}</code>.
 */
record CounterSources(SortedMap<String, SortedMap<String, BigInteger>> sums) {
    static final CounterSources NONE = new CounterSources(new TreeMap<>());

    private static final String JSON_STRING = "\"((?:[^\"\\\\]|\\\\.)*+)\"";
    private static final Pattern SUM = Pattern.compile(JSON_STRING + ":\"(-?\\d+)\"(?:,(?=\")|(?=}))");
    private static final Pattern STREAM = Pattern.compile(JSON_STRING + ":\\{");
    private static final Pattern ESCAPED = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|(.))");

    /** Parses a header value. Returns {@link #NONE} if it is empty and null if it is malformed. */
    static @Nullable CounterSources parse(String header) {
        if (header.isEmpty()) {
            return NONE;
        }
        SortedMap<String, SortedMap<String, BigInteger>> sums = new TreeMap<>();
        Matcher matcher = STREAM.matcher(header);
        int position = header.startsWith("{\"") ? 1 : -1;
        while (position > 0
                && matcher.usePattern(STREAM).region(position, header.length()).lookingAt()) {
            SortedMap<String, BigInteger> subjectSums = new TreeMap<>();
            sums.put(unescape(matcher.group(1)), subjectSums);
            position = matcher.end();
            while (matcher.usePattern(SUM).region(position, header.length()).lookingAt()) {
                subjectSums.put(unescape(matcher.group(1)), new BigInteger(matcher.group(2)));
                position = matcher.end();
            }
            position += header.startsWith("},", position) ? 2 : 1;
        }
        return position == header.length() - 1 && header.endsWith("}}") ? new CounterSources(sums) : null;
    }

    /** Returns the last known total of a subject in a source stream, or zero. */
    BigInteger sum(String stream, String subject) {
        SortedMap<String, BigInteger> subjectSums = sums.get(stream);
        return subjectSums == null ? BigInteger.ZERO : subjectSums.getOrDefault(subject, BigInteger.ZERO);
    }

    CounterSources with(String stream, String subject, BigInteger sum) {
        SortedMap<String, SortedMap<String, BigInteger>> updated = new TreeMap<>(sums);
        SortedMap<String, BigInteger> subjectSums = new TreeMap<>(sums.getOrDefault(stream, new TreeMap<>()));
        subjectSums.put(subject, sum);
        updated.put(stream, subjectSums);
        return new CounterSources(updated);
    }

    /** Returns the header value. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        sums.forEach((stream, subjectSums) -> {
            appendKey(text, stream).append("{");
            subjectSums.forEach((subject, sum) ->
                    appendKey(text, subject).append('"').append(sum).append("\","));
            text.setLength(text.length() - 1);
            text.append("},");
        });
        text.setLength(text.length() - 1);
        return text.append('}').toString();
    }

    /**
     * Appends a JSON key and a colon, with the escaping of Go's JSON encoder. Stream names and subjects contain no
     * control characters.
     */
    private static StringBuilder appendKey(StringBuilder text, String name) {
        text.append('"');
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            if (c == '"' || c == '\\') {
                text.append('\\').append(c);
            } else if (c == '<' || c == '>' || c == '&') {
                text.append("\\u00").append(Integer.toHexString(c));
            } else {
                text.append(c);
            }
        }
        return text.append("\":");
    }

    private static String unescape(String text) {
        return ESCAPED.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1) == null
                                ? match.group(2)
                                : String.valueOf((char) Integer.parseInt(match.group(1), 16))));
    }
}
