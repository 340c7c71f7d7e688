package wavetank.sim.cli.command;

import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import wavetank.core.kernel.Micros;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.scenario.Scenario;
import wavetank.sim.scenario.file.TopologyWriter;
import wavetank.sim.scenario.topology.ClusterDefinition;

/** Where a cluster comes from: the flags that several commands share, beside the file of a scenario. */
final class ClusterOptions {
    private static final String DEFAULT_TOPOLOGY = "C1:5";

    @Option(
            names = "--topology",
            paramLabel = "SPEC",
            description = "Clusters and their servers: C1:5 (the default) or c1:3,c2:3.")
    private String topology = "";

    @Mixin
    private ConfigOption config = new ConfigOption();

    /** The scenario of the file, with other servers if they are given, or, without a file, one of servers alone. */
    Scenario loadScenario(String file, CliConsole console) {
        if (!topology.isEmpty() && (!file.isEmpty() || config.isPresent())) {
            throw new UsageException((file.isEmpty() ? "--config" : "FILE")
                    + " and --topology exclude each other: both say which servers");
        }
        Optional<ClusterDefinition> definition = config.read(console);
        if (!file.isEmpty()) {
            return ScenarioFiles.load(file, definition, console);
        }
        String title = topology.isEmpty() ? DEFAULT_TOPOLOGY : topology;
        Scenario.Builder builder = definition
                .map(cluster -> Scenario.of("configured servers", cluster))
                .orElseGet(() -> Scenario.builder(title, OptionValues.parseTopology(title))
                        .build())
                .toBuilder();
        builder.file = builder.title;
        return builder.build();
    }

    /** The scenario's text, which needs no other file. */
    String scenarioText(String file, Scenario scenario) {
        return file.isEmpty()
                ? TopologyWriter.format(scenario)
                : TopologyWriter.inlineTopology(ScenarioFiles.reread(file), scenario, config.isPresent());
    }

    /** One seed: the one asked for, else the scenario's first. */
    static long resolveSeed(String flag, CliConsole console, Scenario scenario) {
        return OptionValues.seed(flag, console).orElse(scenario.seeds()).stream()
                .findFirst()
                .orElseThrow();
    }

    /** A run that has been played to that time, its end for {@link Micros#NEVER}, and can be asked about it. */
    static ScenarioRun runUntil(Scenario scenario, long resolveSeed, CliStyle style, RunOutput output, long time) {
        ScenarioRun run = new ScenarioRun(scenario, resolveSeed, style, output);
        run.recordElections();
        run.setUp();
        if (time == Micros.NEVER) {
            run.runToEnd();
        } else {
            run.runTo(time);
        }
        return run;
    }
}
