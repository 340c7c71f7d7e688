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
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import wavetank.sim.testdata.GoldenFiles;

/**
 * Request/response exchanges captured from real servers, loaded from the test resources. {@code -Doracle.root=DIR}
 * loads another directory with the same layout.
 */
final class RecordedExchanges {
    static final JsonMapper JSON = JsonMapper.builder().build();

    private static final String DIRECTORY = "oracle/";
    private static final String ROOT_OVERRIDE = System.getProperty("oracle.root", "");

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
        SortedSet<String> names = new TreeSet<>();
        Path root = root();
        try (Stream<Path> files = Files.walk(root)) {
            files.forEach(file -> names.add(root.relativize(file).toString()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (ROOT_OVERRIDE.isEmpty()) {
            GoldenFiles.aliases().keySet().stream()
                    .filter(alias -> alias.startsWith(DIRECTORY))
                    .forEach(alias -> names.add(alias.substring(DIRECTORY.length())));
        }
        List<Exchange> exchanges = new ArrayList<>();
        names.stream().filter(name -> name.endsWith(".json")).forEach(name -> read(name, exchanges));
        return exchanges;
    }

    private static Path root() {
        if (!ROOT_OVERRIDE.isEmpty()) {
            return Path.of(ROOT_OVERRIDE);
        }
        URL url = Objects.requireNonNull(RecordedExchanges.class.getResource("/oracle"), "test resources lack oracle/");
        try {
            return Path.of(url.toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    static String readFile(String file) {
        if (ROOT_OVERRIDE.isEmpty()) {
            return GoldenFiles.read(DIRECTORY + file);
        }
        try {
            return Files.readString(root().resolve(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void read(String name, List<Exchange> exchanges) {
        JsonNode content = JSON.readTree(readFile(name));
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
