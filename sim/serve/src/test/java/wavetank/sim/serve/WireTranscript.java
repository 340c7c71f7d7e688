package wavetank.sim.serve;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a wire transcript: lines of client actions, each followed by the indented messages that the clients receive.
 *
 * <p>Client {@code a} connects to the first server, {@code b} to the second, and so on. An action is one of:
 * <pre>
 * a sub SID SUBJECT [QUEUE]
 * a unsub SID
 * a pub SUBJECT [BODY] BODY may start with headers: [Name: value|Name: value]
 * a req SID SUBJECT [BODY] like pub, but a request; responses arrive on SID
 * a api SUBJECT [BODY] a JetStream API request; its response is summarized
 * wait 100ms
 * </pre>
 *
 * <p>SUBJECT may be {@code =SID#2}: the reply subject of the second message received on SID. Values that vary between
 * runs are masked.
 */
final class WireTranscript {
    /** Connections to real or simulated servers. */
    interface Transport {
        /** Connects and authenticates a new client. */
        void connect(String client, int server);

        void send(String client, String text);

        /** Returns everything received since the previous call. */
        String receive(String client);

        void runFor(long millis);
    }

    private static final long STEP_MILLIS = 100;

    private static final int MAX_API_WAIT_STEPS = 50;

    private static final String API = "api";

    private final Transport transport;
    private final Map<String, List<String>> replySubjectsBySid = new TreeMap<>();
    private final List<String> clients = new ArrayList<>();
    private final List<String> transcript = new ArrayList<>();

    private WireTranscript(Transport transport) {
        this.transport = transport;
    }

    /** Runs the actions of a transcript and returns it with the messages received in this run. */
    static List<String> run(List<String> lines, Transport transport) {
        WireTranscript session = new WireTranscript(transport);
        for (String line : lines) {
            if (!line.startsWith("  ")) {
                session.transcript.add(line);
                session.executeLine(line);
            }
        }
        return session.transcript;
    }

    private void executeLine(String line) {
        if (line.isEmpty() || line.startsWith("#")) {
            return;
        }
        String[] tokens = line.split(" ", 4);
        if (tokens[0].equals("wait")) {
            transport.runFor(Long.parseLong(tokens[1].replace("ms", "")));
        } else {
            if (!clients.contains(tokens[0])) {
                clients.add(tokens[0]);
                transport.connect(tokens[0], tokens[0].charAt(0) - 'a');
            }
            transport.send(tokens[0], toProtocolText(tokens[0], tokens[1], line));
            transport.runFor(STEP_MILLIS);
        }
        int firstNewLine = transcript.size();
        receiveAll();
        for (int waited = 0;
                tokens[1].equals(API) && !hasApiResponse(firstNewLine) && waited < MAX_API_WAIT_STEPS;
                waited++) {
            transport.runFor(STEP_MILLIS);
            receiveAll();
        }
    }

    private boolean hasApiResponse(int fromLine) {
        return transcript.subList(fromLine, transcript.size()).stream().anyMatch(line -> line.startsWith("  " + API));
    }

    private void receiveAll() {
        for (String client : clients) {
            parseReceived(client, transport.receive(client));
        }
    }

    private String toProtocolText(String client, String verb, String line) {
        boolean hasSid = !verb.equals("pub") && !verb.equals(API);
        String[] tokens = line.split(" ", hasSid ? 5 : 4);
        String sid = hasSid ? tokens[2] : API;
        String subject = tokens.length > (hasSid ? 3 : 2) ? resolveSubject(tokens[hasSid ? 3 : 2]) : "";
        String body = tokens.length > (hasSid ? 4 : 3) ? tokens[hasSid ? 4 : 3] : "";
        String inbox = "in." + client + "." + sid;
        return switch (verb) {
            case "sub" -> "SUB " + subject + " " + (body.isEmpty() ? "" : body + " ") + sid + "\r\n";
            case "unsub" -> "UNSUB " + sid + "\r\n";
            case "pub" -> formatPublish(subject, "", body);
            case "req", API -> "SUB " + inbox + " " + sid + "\r\n" + formatPublish(subject, inbox, body);
            default -> throw new IllegalArgumentException(line);
        };
    }

    private String resolveSubject(String word) {
        if (!word.startsWith("=")) {
            return word;
        }
        String[] reference = word.substring(1).split("#");
        return replySubjectsBySid.getOrDefault(reference[0], List.of()).get(Integer.parseInt(reference[1]) - 1);
    }

    private static String formatPublish(String subject, String reply, String text) {
        String subjects = subject + " " + (reply.isEmpty() ? "" : reply + " ");
        if (!text.startsWith("[")) {
            return "PUB " + subjects + text.length() + "\r\n" + text + "\r\n";
        }
        int end = text.indexOf(']');
        String headers = "NATS/1.0\r\n" + text.substring(1, end).replace("|", "\r\n") + "\r\n\r\n";
        String body = text.substring(end + 1).strip();
        return "HPUB " + subjects + headers.length() + " " + (headers.length() + body.length()) + "\r\n" + headers
                + body + "\r\n";
    }

    // ---- received messages

    private void parseReceived(String client, String text) {
        int offset = 0;
        while (offset < text.length()) {
            int end = text.indexOf("\r\n", offset);
            String[] tokens = text.substring(offset, end).split(" ");
            offset = end + 2;
            boolean hasHeaders = tokens[0].equals("HMSG");
            if (!hasHeaders && !tokens[0].equals("MSG")) {
                if (!tokens[0].equals("PONG") && !tokens[0].equals("PING") && !tokens[0].equals("INFO")) {
                    transcript.add("  " + client + ": " + String.join(" ", tokens));
                }
                continue;
            }
            int size = Integer.parseInt(tokens[tokens.length - 1]);
            int headerLength = hasHeaders ? Integer.parseInt(tokens[tokens.length - 2]) : 0;
            String reply = tokens.length == (hasHeaders ? 6 : 5) ? tokens[3] : "";
            recordMessage(
                    tokens[1],
                    tokens[2],
                    reply,
                    text.substring(offset, offset + headerLength),
                    text.substring(offset + headerLength, offset + size));
            offset += size + 2;
        }
    }

    private void recordMessage(String subject, String sid, String reply, String headers, String body) {
        if (!reply.isEmpty()) {
            replySubjectsBySid.computeIfAbsent(sid, s -> new ArrayList<>()).add(reply);
        }
        List<String> tokens = new ArrayList<>(List.of(sid));
        if (!subject.startsWith("in.")) {
            tokens.add(subject);
        }
        String[] block = headers.split("\r\n");
        if (block[0].length() > "NATS/1.0 ".length()) {
            tokens.add(block[0].substring("NATS/1.0 ".length()));
        }
        if (block.length > 1) {
            tokens.add("[" + String.join("|", List.of(block).subList(1, block.length)) + "]");
        }
        if (!reply.isEmpty()) {
            tokens.add("<" + reply + ">");
        }
        if (!body.isEmpty()) {
            tokens.add(sid.equals(API) ? summarize(body) : body);
        }
        transcript.add("  " + mask(String.join(" ", tokens)));
    }

    private static String mask(String line) {
        return line.replaceAll("(\\$JS\\.ACK\\.[^.]+\\.[^.]+\\.\\d+\\.\\d+\\.\\d+)\\.\\d+\\.", "$1.T.")
                .replaceAll("(\\$JS\\.FC\\.[^.]+\\.[^.]+)\\.\\w{4}", "$1.F")
                .replaceAll("Nats-Pin-Id: \\w+", "Nats-Pin-Id: P")
                .replaceAll("Nats-Time-Stamp: [^|\\]]+", "Nats-Time-Stamp: T")
                .replaceAll("\"(id|timestamp|pinned_id)\":\"[^\"]*\"", "\"$1\":\"?\"")
                .replaceAll("\"(time|ts)\":\"[^\"]*\"", "\"$1\":\"?\"")
                .replaceAll("\"cid\":\\d+", "\"cid\":0")
                .replaceAll("\"seq\":\\d+,\"time\"", "\"seq\":0,\"time\"")
                .replaceAll("\"(ack_time|pause_remaining)\":\\d+", "\"$1\":0");
    }

    /** Reduces an API response to its error, or to the consumer's position and counters. */
    private static String summarize(String json) {
        Matcher error = Pattern.compile("\"error\":\\{\"code\":(\\d+),\"err_code\":(\\d+),\"description\":\"(.*?)\"\\}")
                .matcher(json);
        if (error.find()) {
            return "error " + error.group(1) + "/" + error.group(2) + " " + error.group(3);
        }
        StringBuilder text = new StringBuilder("ok");
        Matcher sequence = Pattern.compile("\"(delivered|ack_floor)\":\\{\"consumer_seq\":(\\d+),\"stream_seq\":(\\d+)")
                .matcher(json);
        while (sequence.find()) {
            text.append(' ')
                    .append(sequence.group(1))
                    .append('=')
                    .append(sequence.group(2))
                    .append('/')
                    .append(sequence.group(3));
        }
        Matcher fields = Pattern.compile(
                        "\"(num_ack_pending|num_redelivered|num_waiting|num_pending|push_bound|paused|reset_seq|purged)\":(\\w+)")
                .matcher(json);
        while (fields.find()) {
            if (!fields.group(2).equals("0")) {
                text.append(' ').append(fields.group(1)).append('=').append(fields.group(2));
            }
        }
        return text.toString();
    }
}
