package wavetank.sim.scenario.conf;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the parser accepts the same files as {@code nats-server -t -c FILE}. The test is skipped unless
 * {@code nats-server} is on the path or named by {@code WAVETANK_NATS_SERVER}. {@code -Dconf.changes=N} sets the number
 * of mutated files to compare; the default is 200.
 */
final class RealServerConfTest {
    private static final List<String> FRAGMENTS = List.of(
            "",
            " ",
            "\n",
            "=",
            ":",
            "{",
            "}",
            "[",
            "]",
            ",",
            ";",
            "'",
            "\"",
            "#",
            "//",
            "(",
            ")",
            "$X",
            "-",
            "1",
            "1k",
            "2GB",
            "0.5",
            "true",
            "off",
            "\\",
            "\\x41",
            "\t",
            "\r\n",
            "include",
            "name",
            "x",
            "127.0.0.1",
            "a b",
            "\"2m\"",
            "2m");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path directory;

    private static Optional<Path> findServer() {
        String configured = System.getenv("WAVETANK_NATS_SERVER");
        String path = Optional.ofNullable(System.getenv("PATH")).orElse("");
        return configured != null
                ? Optional.of(Path.of(configured))
                : Stream.of(path.split(File.pathSeparator))
                        .map(d -> Path.of(d, "nats-server"))
                        .filter(Files::isExecutable)
                        .findFirst();
    }

    @Test
    void acceptsTheSameFilesAsNatsServer() throws Exception {
        Optional<Path> server = findServer();
        Assumptions.assumeTrue(server.isPresent(), "no nats-server");
        List<String> examples =
                ConfSamples.all().stream().map(ConfSamples.Sample::text).toList();
        Random random = new Random(Long.getLong("conf.seed", 1));
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < Integer.getInteger("conf.changes", 200); i++) {
            String text = mutate(examples.get(random.nextInt(examples.size())), random);
            String wavetankError = ConfSamples.validate(text);
            String serverError = validateWithServer(server.get(), text);
            if (wavetankError.isEmpty() != serverError.isEmpty() && !ConfSamples.isWavetankOnlyError(wavetankError)) {
                differences.add("=== wavetank: " + wavetankError + " | nats-server: " + serverError + "\n" + text);
            }
        }
        assertThat(differences).isEmpty();
    }

    private static String mutate(String text, Random random) {
        String mutated = text;
        for (int i = random.nextInt(3); i >= 0; i--) {
            int start = random.nextInt(mutated.length() + 1);
            int end = Math.min(mutated.length(), start + random.nextInt(4));
            mutated = mutated.substring(0, start)
                    + FRAGMENTS.get(random.nextInt(FRAGMENTS.size()))
                    + mutated.substring(end);
        }
        return mutated;
    }

    /** Returns the server's error output for a file, or an empty string if it accepts the file or only warns. */
    private String validateWithServer(Path server, String text) throws IOException, InterruptedException {
        Path file = Files.writeString(directory.resolve("test.conf"), text);
        Process process = new ProcessBuilder(server.toString(), "-t", "-c", file.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        boolean warnsOnly = output.lines()
                .filter(line -> !line.isBlank())
                .allMatch(line -> line.contains("invalid use of field") || line.contains("config has no values"));
        return process.waitFor() == 0 || warnsOnly ? "" : output.strip();
    }
}
