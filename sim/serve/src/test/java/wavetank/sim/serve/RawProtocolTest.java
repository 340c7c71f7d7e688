package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays raw protocol lines captured from a real server and compares the responses. */
final class RawProtocolTest {
    /** One captured exchange, without the server's initial INFO. */
    private record Exchange(String name, List<String> client, List<String> server) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static final ProtocolHarness HARNESS = ProtocolHarness.of("C1:3", 1);

    /** The exchanges after this one depend on streams that already existed on the real server. */
    private static final String LAST_EXCHANGE = "js sub $JS.API";

    private static final String SECOND_INFO = "INFO {...} (with \"connect_info\":true)";
    private static final String CLOSED = "(connection closed)";

    static Stream<Exchange> exchanges() throws IOException {
        List<Exchange> exchanges = new ArrayList<>();
        try (InputStream in = RawProtocolTest.class.getResourceAsStream("/serve/raw-protocol.txt")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            for (String part : text.split("\n## ")) {
                List<String> lines = part.lines().toList();
                Exchange exchange =
                        new Exchange(lines.get(0), linesWithPrefix(lines, "C> "), linesWithPrefix(lines, "S> "));
                if (!lines.get(0).startsWith("#")) {
                    exchanges.add(exchange);
                }
                if (exchange.name().equals(LAST_EXCHANGE)) {
                    break;
                }
            }
        }
        return exchanges.stream();
    }

    private static List<String> linesWithPrefix(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix) && !line.equals(prefix + "(nothing within the wait)"))
                .map(line -> line.substring(prefix.length()))
                .map(line -> line.replace("<PASS>", lines.get(0).equals("wrong pass") ? "no" : "app"))
                .map(line -> line.replaceAll("\\.\\.\\.\\d+$", "a".repeat(5_000)))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("exchanges")
    void respondsLikeRealServer(Exchange exchange) {
        long client = HARNESS.connect(0);
        assertThat(HARNESS.receive(client)).startsWith("INFO {").endsWith("} \r\n");
        StringBuilder received = new StringBuilder();
        for (int i = 0; i < exchange.client().size() && !HARNESS.isClosed(client); i++) {
            String line = exchange.client().get(i);
            boolean emptyPayload = line.matches("PUB \\S+ 0");
            if (exchange.server().contains("-ERR 'Authentication Timeout'")) {
                HARNESS.handle(new ExternalInput.AuthTimeout(client));
            } else {
                HARNESS.send(client, line + (emptyPayload ? "\r\n\r\n" : "\r\n"));
            }
            received.append(HARNESS.receive(client));
        }
        assertThat(normalize(received.toString(), HARNESS.isClosed(client))).isEqualTo(untilClosed(exchange.server()));
    }

    /**
     * Truncates after the first close marker. The capture repeats it for every line that the client sent afterwards.
     */
    private static List<String> untilClosed(List<String> lines) {
        int end = lines.indexOf(CLOSED);
        return end < 0 ? lines : lines.subList(0, end + 1);
    }

    /** Converts output to the capture format, which abbreviates the second INFO and has no empty lines. */
    private static List<String> normalize(String received, boolean closed) {
        List<String> lines = new ArrayList<>();
        received.lines()
                .filter(line -> !line.isEmpty())
                .map(line -> line.contains("\"connect_info\":true") ? SECOND_INFO : line)
                .forEach(lines::add);
        if (closed) {
            lines.add(CLOSED);
        }
        return lines;
    }
}
