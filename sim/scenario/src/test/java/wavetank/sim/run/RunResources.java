package wavetank.sim.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import wavetank.sim.model.Scenario;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.testdata.GoldenFiles;

/** Loads test resources and scenario files. */
public final class RunResources {
    private static final Path SCENARIOS = Path.of("scenarios");

    private RunResources() {}

    /** Reads a test resource, relative to {@code run/} unless its name starts with a slash. */
    public static String resource(String name) {
        return GoldenFiles.read(name.startsWith("/") ? name.substring(1) : "run/" + name);
    }

    /** Reads a file from the project's {@code scenarios} directory. */
    public static Scenario scenario(String file) {
        try {
            return ScenarioReader.read(
                    "scenarios/" + file, Files.readString(SCENARIOS.resolve(file), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
