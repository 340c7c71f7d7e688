package wavetank.sim.json;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Request/response exchanges captured from real servers, loaded from the test resources. {@code -Doracle.root=DIR}
 * loads another directory with the same layout.
 */
final class RecordedExchanges {
    static final JsonMapper JSON = JsonMapper.builder().build();

    /**
     * A request and its responses.
     *
     * @param file path of the capture, relative to the root
     * @param subject the request subject; empty if the file holds a single bare response
     * @param request the request body, or null if it was empty
     */
    record Exchange(String file, String subject, @Nullable JsonNode request, List<JsonNode> responses) {}

    private RecordedExchanges() {}

    /** Returns all exchanges, sorted by file. */
    static List<Exchange> exchanges() {
        Path root = root();
        List<Exchange> exchanges = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            files.filter(file -> file.toString().endsWith(".json"))
                    .sorted()
                    .forEach(file -> read(root, file, exchanges));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return exchanges;
    }

    static Path root() {
        String override = System.getProperty("oracle.root", "");
        if (!override.isEmpty()) {
            return Path.of(override);
        }
        URL url = Objects.requireNonNull(RecordedExchanges.class.getResource("/oracle"), "test resources lack oracle/");
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    static String readFile(String file) {
        try {
            return Files.readString(root().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void read(Path root, Path file, List<Exchange> exchanges) {
        String name = root.relativize(file).toString();
        JsonNode content = JSON.readTree(file);
        if (!content.isArray()) {
            exchanges.add(new Exchange(name, "", null, List.of(content)));
            return;
        }
        for (JsonNode exchange : content) {
            List<JsonNode> responses = new ArrayList<>();
            for (JsonNode response : exchange.path("responses")) {
                JsonNode payload = response.get("_payload");
                responses.add(payload == null ? response : payload);
            }
            JsonNode request = exchange.get("request");
            exchanges.add(new Exchange(
                    name,
                    exchange.path("subject").asString(""),
                    request == null || request.isNull() ? null : request,
                    responses));
        }
    }
}
