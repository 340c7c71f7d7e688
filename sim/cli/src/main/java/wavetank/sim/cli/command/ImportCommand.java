package wavetank.sim.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.core.api.common.Payload;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.IoErrors;
import wavetank.sim.cli.support.OutputPaths;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.importer.CaptureException;
import wavetank.sim.importer.CaptureFile;
import wavetank.sim.importer.ScenarioImporter;

/** The {@code import} command, which generates a scenario from captures of a live cluster. */
@Command(
        description = "Generate a scenario from captures of a live cluster.",
        footer = {
            "",
            "To take a capture, run one of these commands as a system account user:",
            "  nats audit gather -o cluster.zip",
            "  nats server request jetstream --all > cluster.ndjson",
            "Given two captures taken some time apart, import also estimates message rates."
        })
public final class ImportCommand implements Callable<Integer> {
    private static final String NAMES_SUFFIX = ".names";

    private final CliConsole console;

    @Parameters(paramLabel = "FILE", arity = "1..*", description = "Captures of one cluster.")
    private List<String> files = new ArrayList<>();

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FILE",
            description = "Write the scenario to this file (default: stdout).")
    private String output = "";

    @Option(
            names = "--anonymize",
            description = "Replace all names with pseudonyms. With -o, the mapping is saved in FILE.names and reused by"
                    + " later imports.")
    private boolean anonymize;

    public ImportCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        OutputPaths.checkDistinct(files, output);
        ScenarioImporter.Result result = importCaptures();
        if (output.isEmpty()) {
            console.out().accept(result.text());
        } else {
            write(output, result.text());
        }
        if (anonymize && !output.isEmpty()) {
            write(output + NAMES_SUFFIX, String.join("\n", result.names()) + "\n");
        }
        result.notes().forEach(console::printError);
        return ExitCodes.OK;
    }

    private ScenarioImporter.Result importCaptures() {
        List<CaptureFile> captures = files.stream()
                .map(file -> new CaptureFile(file, Payload.of(ScenarioFiles.readBytes(file))))
                .toList();
        try {
            return anonymize
                    ? ScenarioImporter.importAnonymized(captures, readNameMappings())
                    : ScenarioImporter.importWithRealNames(captures);
        } catch (CaptureException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    private List<String> readNameMappings() {
        String mappingFile = output + NAMES_SUFFIX;
        return !output.isEmpty() && Files.exists(Path.of(mappingFile))
                ? ScenarioFiles.readText(mappingFile).lines().toList()
                : List.of();
    }

    private static void write(String file, String text) {
        try {
            Files.writeString(Path.of(file), text);
        } catch (IOException e) {
            throw new UsageException(file + ": cannot be written: " + IoErrors.describe(e));
        }
    }
}
