package wavetank.sim.scenario.conf;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import wavetank.sim.model.ScenarioException;

/** Sample configurations with the recorded result of {@code nats-server -t} for each. */
final class ConfSamples {
    /** A sample. {@code valid} says whether nats-server accepts it. */
    record Sample(String name, boolean valid, String text) {
        @Override
        public String toString() {
            return name;
        }
    }

    /** Fragments of the errors that wavetank reports but {@code nats-server -t} does not. */
    private static final List<String> WAVETANK_ONLY_ERRORS = List.of(
            "missing 'server_name'",
            "the cluster has no 'name'",
            "must match the cluster name",
            "this gateway has no 'name'",
            "has no 'url'",
            "must be a URL such as",
            "must be shorter than lame_duck_duration",
            "unknown account",
            "expected only letters, digits",
            "no server has JetStream",
            "requires at least two servers",
            "has no 'cluster'",
            "no gateway connects the clusters",
            "must be at least 1ms",
            "the user name must not be empty");

    private ConfSamples() {}

    /** Returns all samples. Each starts with a line {@code === valid: NAME} or {@code === invalid: NAME}. */
    static List<Sample> all() {
        List<Sample> all = new ArrayList<>();
        for (String part : resource("samples.txt").split("(?m)^=== ", -1)) {
            if (!part.isEmpty()) {
                int headerEnd = part.indexOf('\n');
                String header = part.substring(0, headerEnd);
                all.add(new Sample(
                        header.substring(header.indexOf(' ') + 1),
                        header.startsWith("valid"),
                        part.substring(headerEnd + 1)));
            }
        }
        return all;
    }

    static String resource(String name) {
        try (var in = Objects.requireNonNull(ConfSamples.class.getResourceAsStream("/scenario/conf/" + name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns wavetank's error for a configuration, or an empty string if it is accepted. */
    static String validate(String text) {
        try {
            new InMemoryConfEnvironment().withFile("test.conf", text).readAsTwoServers("test.conf");
            return "";
        } catch (ScenarioException e) {
            return e.problem();
        }
    }

    static boolean isWavetankOnlyError(String problem) {
        return WAVETANK_ONLY_ERRORS.stream().anyMatch(problem::contains);
    }
}
