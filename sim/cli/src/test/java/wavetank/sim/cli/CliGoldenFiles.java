package wavetank.sim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Comparison of output with golden files. {@code -Dgolden.rewrite=true} regenerates them. */
public final class CliGoldenFiles {
    private static final Path DIRECTORY = Path.of("sim/testdata/cli");

    private CliGoldenFiles() {}

    public static void compare(String name, String text) throws IOException {
        Path file = DIRECTORY.resolve(name);
        if (Boolean.getBoolean("golden.rewrite")) {
            Files.createDirectories(DIRECTORY);
            Files.writeString(file, text);
        }
        assertThat(text).isEqualTo(Files.readString(file));
    }
}
