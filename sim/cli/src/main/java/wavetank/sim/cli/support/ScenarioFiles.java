package wavetank.sim.cli.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.scenario.file.TopologyInliner;

/** Loader for scenarios and other input files. I/O errors are reported as {@link UsageException}. */
public final class ScenarioFiles {
    private ScenarioFiles() {}

    /**
     * Loads the scenarios at the given paths. A directory is searched recursively, and its files are sorted by name.
     */
    public static List<Scenario> load(List<String> paths, Optional<ClusterDefinition> override, CliConsole console) {
        List<Scenario> scenarios = new ArrayList<>();
        for (String path : paths) {
            for (String file : listScenarioFiles(path)) {
                scenarios.add(load(file, override, console));
            }
        }
        return scenarios;
    }

    /** Returns the scenarios' file names. */
    public static List<String> fileNames(List<Scenario> scenarios) {
        List<String> names = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            names.add(scenario.file());
        }
        return names;
    }

    public static boolean isDirectory(String path) {
        return Files.isDirectory(toPath(path));
    }

    /**
     * Loads and validates one scenario.
     *
     * @param override servers and accounts that replace the scenario's own
     * @param console receives the warnings about nats-server configuration files
     */
    public static Scenario load(String file, Optional<ClusterDefinition> override, CliConsole console) {
        Scenario scenario = ScenarioReader.read(file, readText(file), override);
        if (override.isEmpty()) {
            scenario.warnings().forEach(console::printError);
        }
        ScenarioRun.requireSupported(scenario);
        return scenario;
    }

    /**
     * Returns the YAML source of a loaded scenario, with any servers from nats-server configuration files inlined.
     *
     * @param overridden whether {@code --config} replaced the scenario's servers
     */
    public static String selfContainedText(Scenario scenario, boolean overridden) {
        return TopologyInliner.inline(reread(scenario.file()), scenario, overridden);
    }

    /** Reads a file for the second time. Fails for a pipe, which can be read only once. */
    public static String reread(String file) {
        if (!Files.isRegularFile(toPath(file))) {
            throw new UsageException(
                    file + ": not a regular file; this command reads the scenario twice, so save it to a file first");
        }
        return readText(file);
    }

    private static List<String> listScenarioFiles(String path) {
        if (!Files.isDirectory(toPath(path))) {
            return List.of(path);
        }
        try (Stream<Path> entries = Files.walk(toPath(path))) {
            List<String> files = entries.filter(Files::isRegularFile)
                    .map(Path::toString)
                    .filter(ScenarioFiles::isScenarioFile)
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new UsageException(path + ": no scenario files (*.yaml) in this directory");
            }
            return files;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isScenarioFile(String name) {
        return name.endsWith(".yaml") || name.endsWith(".yml");
    }

    private static Path toPath(String path) {
        if (path.isEmpty()) {
            throw new UsageException("the file name is empty");
        }
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            throw new UsageException(path + ": no such file");
        }
    }

    /** Reads a UTF-8 scenario file. */
    public static String readText(String file) {
        return readText(file, "*.yaml");
    }

    /** Reads a UTF-8 file. {@code exampleName} is the file name to suggest if the path is a directory. */
    public static String readText(String file, String exampleName) {
        Path path = requireFile(file, exampleName);
        try {
            return Files.readString(path);
        } catch (CharacterCodingException e) {
            throw new UsageException(file + ": not valid UTF-8");
        } catch (IOException e) {
            throw readError(file, e);
        }
    }

    /** Reads a binary file. */
    public static byte[] readBytes(String file) {
        Path path = requireFile(file, "*.zip");
        try {
            return Files.readAllBytes(path);
        } catch (IOException e) {
            throw readError(file, e);
        }
    }

    private static UsageException readError(String file, IOException e) {
        return new UsageException(file + ": cannot be read: " + IoErrors.describe(e));
    }

    private static Path requireFile(String file, String exampleName) {
        Path path = toPath(file);
        if (Files.isDirectory(path)) {
            throw new UsageException(file + ": is a directory; expected a file such as " + path.resolve(exampleName));
        }
        if (!Files.isRegularFile(path) && !Files.isReadable(path)) {
            throw new UsageException(
                    file + ": no such file" + SpellingSuggester.didYouMean(file, siblingScenarios(path)));
        }
        return path;
    }

    private static List<String> siblingScenarios(Path path) {
        Path parent = path.getParent();
        Path directory = parent == null ? Path.of("") : parent;
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isRegularFile)
                    .map(Path::toString)
                    .filter(ScenarioFiles::isScenarioFile)
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }
}
