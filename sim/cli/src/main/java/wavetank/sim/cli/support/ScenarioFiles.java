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
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.file.ScenarioReader;
import wavetank.sim.scenario.file.TopologyWriter;
import wavetank.sim.scenario.text.SpellingSuggester;
import wavetank.sim.scenario.topology.ClusterDefinition;

/** Scenarios from the disk. */
public final class ScenarioFiles {
    private ScenarioFiles() {}

    /** The scenarios at the given paths, as {@link #load(String, Optional, CliConsole)}; a directory stands for the scenario files in it and below, by name. */
    public static List<Scenario> load(List<String> paths, Optional<ClusterDefinition> override, CliConsole console) {
        List<Scenario> scenarios = new ArrayList<>();
        for (String path : paths) {
            for (String file : listScenarioFiles(path)) {
                scenarios.add(load(file, override, console));
            }
        }
        return scenarios;
    }

    /** The files that scenarios were read from. */
    public static List<String> fileNames(List<Scenario> scenarios) {
        List<String> names = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            names.add(scenario.file());
        }
        return names;
    }

    /** Whether what is named there is a collection of scenarios. */
    public static boolean isDirectory(String path) {
        return Files.isDirectory(toPath(path));
    }

    /**
     * One scenario, checked. Messages call it as it is called here.
     *
     * @param override servers in place of its own
     * @param console is told what in servers' configuration files is not simulated
     */
    public static Scenario load(String file, Optional<ClusterDefinition> override, CliConsole console) {
        Scenario scenario = ScenarioReader.read(file, readText(file), override);
        if (override.isEmpty()) {
            scenario.warnings().forEach(console::printError);
        }
        ScenarioRun.requireSupported(scenario);
        return scenario;
    }

    /** The text of a scenario that was loaded, which needs no other files; {@code overridden}: it has other servers than its own. */
    public static String selfContainedText(Scenario scenario, boolean overridden) {
        return TopologyWriter.inlineTopology(reread(scenario.file()), scenario, overridden);
    }

    /** What is in a file that has been read before, which a pipe forgets. */
    public static String reread(String file) {
        if (!Files.isRegularFile(toPath(file))) {
            throw new UsageException(file + ": no file that can be read twice, as this needs it; save it to one");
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
                throw new UsageException(path + ": no scenario in this directory (*.yaml)");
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
            throw new UsageException("'' names no file");
        }
        try {
            return Path.of(path);
        } catch (InvalidPathException e) {
            throw new UsageException(path + ": no such file");
        }
    }

    /** What is in a file. */
    public static String readText(String file) {
        return readText(file, "*.yaml");
    }

    /** The same; {@code exampleName}: what such a file is called in a directory. */
    public static String readText(String file, String exampleName) {
        Path path = requireFile(file, exampleName);
        try {
            return Files.readString(path);
        } catch (CharacterCodingException e) {
            throw new UsageException(file + ": not UTF-8");
        } catch (IOException e) {
            throw readError(file, e);
        }
    }

    /** The same of a file that need not be text. */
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
            throw new UsageException(
                    file + ": a directory, where a file is wanted, such as " + path.resolve(exampleName));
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
