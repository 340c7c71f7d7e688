package wavetank.sim.cli.command;

import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import wavetank.core.kernel.Micros;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ScenarioFiles;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioBuilder;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.model.writer.ScenarioWriter;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.run.ScenarioRun;
import wavetank.sim.run.output.RunOutput;
import wavetank.sim.scenario.file.TopologyInliner;

/** Options that select the cluster to simulate, shared by several commands. */
final class ClusterOptions {
    private static final String DEFAULT_TOPOLOGY = "C1:5";

    @Option(
            names = "--topology",
            paramLabel = "SPEC",
            description = "Cluster names and server counts, such as c1:3,c2:3 (default: C1:5).")
    private String topology = "";

    @Mixin
    private ConfigOption config = new ConfigOption();

    /**
     * Loads the scenario file, applying {@code --config} if given. Without a file, returns a scenario that has only
     * servers.
     */
    Scenario loadScenario(String file, CliConsole console) {
        if (!topology.isEmpty() && (!file.isEmpty() || config.isPresent())) {
            throw new UsageException((file.isEmpty() ? "--config" : "FILE")
                    + " and --topology are mutually exclusive: both define the servers");
        }
        Optional<ClusterDefinition> definition = config.read(console);
        if (!file.isEmpty()) {
            return ScenarioFiles.load(file, definition, console);
        }
        String title = topology.isEmpty() ? DEFAULT_TOPOLOGY : topology;
        ScenarioBuilder builder = definition
                .map(cluster -> Scenario.of("configured servers", cluster))
                .orElseGet(() -> Scenario.builder(title, OptionValues.parseTopology(title))
                        .build())
                .toBuilder();
        builder.file(builder.title());
        return builder.build();
    }

    /** Returns the scenario as YAML with the topology inlined, so that it needs no configuration files. */
    String scenarioText(String file, Scenario scenario) {
        return file.isEmpty()
                ? ScenarioWriter.format(scenario)
                : TopologyInliner.inline(ScenarioFiles.reread(file), scenario, config.isPresent());
    }

    /**
     * Returns the seed given by the option or by {@code WAVETANK_SEED}, or the scenario's first seed if neither is set.
     */
    static long resolveSeed(String optionValue, CliConsole console, Scenario scenario) {
        return OptionValues.seed(optionValue, console).orElse(scenario.seeds()).stream()
                .findFirst()
                .orElseThrow();
    }

    /**
     * Runs a scenario to the given time, or to its end for {@link Micros#NEVER}, recording the elections that
     * {@code explain} needs.
     */
    static ScenarioRun runUntil(Scenario scenario, long seed, CliStyle style, RunOutput output, long time) {
        ScenarioRun run = new ScenarioRun(scenario, seed, style, output);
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
