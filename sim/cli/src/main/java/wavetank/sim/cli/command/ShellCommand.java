package wavetank.sim.cli.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.IoErrors;
import wavetank.sim.cli.support.SubprocessRunner;
import wavetank.sim.cli.support.Version;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.run.output.TextOutput;
import wavetank.sim.shell.LinePrompter;
import wavetank.sim.shell.ShellSession;
import wavetank.sim.shell.TerminalPrompter;

/** The {@code shell} command, which drives a cluster interactively or from stdin. */
@Command(
        description = "Run nats commands and inject faults interactively.",
        sortOptions = false,
        customSynopsis = {
            "wavetank shell [FILE] [--topology SPEC | --config CONF...] [--seed N]",
            "                      [--style S]"
        },
        footer = {
            "",
            "Without a terminal, the shell reads commands from stdin and uses the same exit statuses as run.",
            "",
            "Example:",
            "  printf 'kill n1-c1\\nadvance 10s\\nnats server list\\n' | wavetank shell"
        })
public final class ShellCommand implements Callable<Integer> {
    private static final String SOURCE_NAME = "shell";

    private final CliConsole console;

    @Parameters(
            paramLabel = "FILE",
            arity = "0..1",
            description = "Use the cluster of this scenario file. The shell's play command runs its timeline.")
    private String file = "";

    @Mixin
    private ClusterOptions clusterOptions = new ClusterOptions();

    @Option(names = "--seed", paramLabel = "N", description = "Override the scenario's seed.")
    private String seed = "";

    @Option(
            names = "--style",
            paramLabel = "S",
            description =
                    "Version of the nats CLI to imitate: modern (0.4.0, the default), classic-utf8 (0.0.35), classic"
                            + " (0.0.22) or docs (the samples in the NATS documentation).")
    private String style = "";

    public ShellCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        CliStyle outputStyle = OptionValues.style(style, console);
        Scenario scenario = clusterOptions.loadScenario(file, console);
        String text = clusterOptions.scenarioText(file, scenario);
        long runSeed = ClusterOptions.resolveSeed(seed, console, scenario);
        boolean isInteractive = console.isInteractive();
        RunOutput output = new TextOutput(scenario, Version.text(), outputStyle, false, console.out());
        ShellSession session = new ShellSession(
                SOURCE_NAME, scenario, text, runSeed, outputStyle, output, console.out(), ShellCommand::write);
        session.setProgramRunner(new SubprocessRunner());
        return isInteractive ? runInteractive(session) : runScripted(session);
    }

    private static void write(String file, String text) {
        try {
            Files.writeString(Path.of(file), text);
        } catch (IOException | InvalidPathException e) {
            throw new ScenarioException(file, SourceLocation.UNKNOWN, "cannot be written: " + IoErrors.describe(e));
        }
    }

    // Scripted mode

    private int runScripted(ShellSession session) {
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(console.in(), StandardCharsets.UTF_8))) {
            session.setPrompter(new LinePrompter(() -> readLine(lines)));
            boolean keepReading = true;
            for (Optional<String> line = readLine(lines);
                    keepReading && line.isPresent();
                    line = keepReading ? readLine(lines) : line) {
                try {
                    keepReading = session.execute(line.get());
                } catch (ScenarioException e) {
                    session.markBadInput();
                    console.printError(String.valueOf(e.getMessage()));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return switch (session.status()) {
            case OK -> ExitCodes.OK;
            case FAILED -> ExitCodes.FAILED;
            case BAD_INPUT -> ExitCodes.BAD_INPUT;
        };
    }

    private static Optional<String> readLine(BufferedReader lines) {
        try {
            return Optional.ofNullable(lines.readLine());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    // Interactive mode

    private int runInteractive(ShellSession session) {
        try (Terminal terminal = TerminalBuilder.builder().system(true).build()) {
            session.setEcho(false);
            session.setPrompter(new TerminalPrompter(terminal, console.hasColor()));
            LineReader reader = LineReaderBuilder.builder()
                    .terminal(terminal)
                    .appName("wavetank")
                    .parser(parser())
                    .completer((r, line, candidates) -> complete(session, line, candidates))
                    .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                    .build();
            console.out().accept("Type 'help' for a list of commands, Tab to complete, 'quit' to exit.\n");
            while (readAndExecute(session, reader)) {
                // keep reading
            }
            return session.status() == ShellSession.Status.FAILED ? ExitCodes.FAILED : ExitCodes.OK;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static DefaultParser parser() {
        DefaultParser parser = new DefaultParser();
        parser.setEscapeChars(new char[0]);
        parser.setQuoteChars(new char[0]);
        return parser;
    }

    private boolean readAndExecute(ShellSession session, LineReader reader) {
        try {
            return session.execute(reader.readLine(DurationFormat.format(session.time()) + "> "));
        } catch (UserInterruptException e) {
            return true;
        } catch (EndOfFileException e) {
            return false;
        } catch (ScenarioException e) {
            console.printError(String.valueOf(e.getMessage()));
            return true;
        }
    }

    private static void complete(ShellSession session, ParsedLine line, List<Candidate> candidates) {
        SortedSet<String> words = new TreeSet<>();
        String prefix = String.join(" ", line.words().subList(0, line.wordIndex()));
        if (line.wordIndex() == 0) {
            ShellSession.verbs().forEach(verb -> words.add(verb.split(" ", 2)[0]));
        } else {
            words.addAll(session.completions(prefix));
        }
        words.forEach(word -> candidates.add(new Candidate(word)));
    }
}
