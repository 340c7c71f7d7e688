package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.SECOND;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import wavetank.sim.run.captured.JsonDiff;

/**
 * Replays captured sessions between the real {@code nats} CLI and real servers, and compares the responses: protocol
 * lines literally and JSON field by field. Sizes and masked values are ignored.
 */
final class WireCapturesTest {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String CLOSED = "(connection closed)";

    /** One protocol line with its headers and body. */
    private record Frame(boolean fromClient, String line, String headers, String body) {
        String verb() {
            return line.split(" ")[0];
        }
    }

    private final ProtocolHarness harness = ProtocolHarness.of("C1:3", 1);
    private final JsonDiff differences = new JsonDiff();

    /** Maps captured reply subjects to the simulated ones. */
    private final Map<String, String> simulatedReplySubjects = new HashMap<>();

    @Test
    void responsesMatchCaptures() throws IOException, URISyntaxException {
        Path folder = Path.of(Objects.requireNonNull(WireCapturesTest.class.getResource("/serve/wire"))
                .toURI());
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.sorted().toList()) {
                replay(file.getFileName().toString().replace(".txt", ""), read(file));
            }
        }
        System.out.println(differences.fieldCount() + " fields and lines compared, "
                + differences.differences().size() + " differ");
        assertThat(differences.differences()).isEmpty();
    }

    private static List<Frame> read(Path file) throws IOException {
        List<Frame> frames = new ArrayList<>();
        for (String line :
                Files.readString(file).replace("<NANOS>", "1").lines().toList()) {
            String text = line.length() < 3 ? "" : line.substring(3);
            if (line.startsWith("#") || line.isEmpty()) {
                continue;
            }
            if (text.startsWith("  ")) {
                Frame last = frames.remove(frames.size() - 1);
                String block = text.length() < 4
                        ? ""
                        : text.substring(Math.min(4, text.length())).replace("\\r\\n", "\r\n");
                boolean isBody = text.charAt(2) == 'B';
                frames.add(new Frame(
                        last.fromClient, last.line, isBody ? last.headers : block, isBody ? block : last.body));
            } else {
                frames.add(new Frame(line.startsWith("C>"), text, "", ""));
            }
        }
        return frames;
    }

    private void replay(String name, List<Frame> frames) {
        long client = harness.connect(0);
        Deque<Frame> received = new ArrayDeque<>();
        int frameNumber = 0;
        for (Frame frame : frames) {
            frameNumber++;
            if (frame.line.equals(CLOSED)) {
                harness.disconnect(client);
            } else if (frame.fromClient) {
                harness.send(client, toProtocolText(frame));
                harness.runFor(frame.line.contains("STEPDOWN") ? SECOND / 2 : 0);
            } else {
                compare(name + " " + frameNumber, frame, nextFrame(client, received));
            }
        }
        harness.runFor(SECOND);
    }

    private String toProtocolText(Frame frame) {
        String line = frame.line.replace("<PASS>", "app");
        boolean isPublish = frame.verb().equals("PUB") || frame.verb().equals("HPUB");
        if (!isPublish) {
            return line + "\r\n";
        }
        String[] tokens = line.split(" ");
        StringBuilder text = new StringBuilder(tokens[0])
                .append(' ')
                .append(simulatedReplySubjects.getOrDefault(tokens[1], tokens[1]));
        boolean hasHeaders = tokens[0].equals("HPUB");
        if (tokens.length == (hasHeaders ? 5 : 4)) {
            text.append(' ').append(tokens[2]);
        }
        if (hasHeaders) {
            text.append(' ').append(frame.headers.length());
        }
        text.append(' ').append(frame.headers.length() + frame.body.length());
        return text.append("\r\n") + frame.headers + frame.body + "\r\n";
    }

    /** Returns the next frame that the client receives within six seconds. */
    private Frame nextFrame(long client, Deque<Frame> received) {
        for (int i = 0; received.isEmpty() && i < 600; i++) {
            parseFrames(harness.receive(client), received);
            if (received.isEmpty()) {
                harness.runFor(SECOND / 100);
            }
        }
        return received.isEmpty() ? new Frame(false, "(nothing)", "", "") : received.remove();
    }

    private static void parseFrames(String text, Deque<Frame> received) {
        int offset = 0;
        while (offset < text.length()) {
            int end = text.indexOf("\r\n", offset);
            String line = text.substring(offset, end);
            offset = end + 2;
            String[] tokens = line.split(" ");
            if (tokens[0].endsWith("MSG")) {
                int size = Integer.parseInt(tokens[tokens.length - 1]);
                int headerLength = tokens[0].equals("HMSG") ? Integer.parseInt(tokens[tokens.length - 2]) : 0;
                received.add(new Frame(
                        false,
                        line,
                        text.substring(offset, offset + headerLength),
                        text.substring(offset + headerLength, offset + size)));
                offset += size + 2;
            } else {
                received.add(new Frame(false, line, "", ""));
            }
        }
    }

    private void compare(String location, Frame expected, Frame actual) {
        if (expected.verb().equals("INFO") && actual.verb().equals("INFO")) {
            compareJson(location + " INFO", expected.line.substring(5), actual.line.substring(5));
            return;
        }
        differences.compareValue(location, withoutSize(expected), withoutSize(actual));
        differences.compareValue(location + " headers", expected.headers, actual.headers);
        String[] captured = expected.line.split(" ");
        String[] simulated = actual.line.split(" ");
        if (captured.length > 3 && captured.length == simulated.length) {
            simulatedReplySubjects.put(captured[3], simulated[3]);
        }
        if (expected.body.startsWith("{")) {
            compareJson(location + " " + captured[1], expected.body, actual.body);
        } else {
            differences.compareValue(location + " body", expected.body, actual.body);
        }
    }

    private static String withoutSize(Frame frame) {
        String line = frame.line.replaceAll("(\\$JS\\.ACK\\.\\S+)\\.(\\d{10,}|<TS_NS>)\\.", "$1.T.");
        return frame.verb().endsWith("MSG") ? line.replaceAll("( \\d+)? \\d+$", "") : line;
    }

    /**
     * Masks the values that vary between runs, such as server names (any server may be the leader or respond first),
     * generated ids and a replication lag of one entry.
     */
    private static String mask(String json) {
        return json.replaceAll("([:\\[,])(<\\w+>)", "$1\"$2\"")
                .replaceAll("\"n\\d(-c1)?\"", "\"n\"")
                .replaceAll("\"(peer|go|xkey)\":\"[^\"]+\"", "\"$1\":\"\"")
                .replaceAll("\"current\":false,\"active\":([^,]+),\"lag\":1", "\"current\":true,\"active\":$1")
                .replace("\"traffic_account\":\"SYS\"", "\"traffic_account\":\"$SYS\"");
    }

    private void compareJson(String location, String expected, String actual) {
        try {
            differences.compare(location, JSON.readTree(mask(expected)), JSON.readTree(mask(actual)));
        } catch (JacksonException e) {
            differences.compareValue(location, expected, actual);
        }
    }
}
