package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.scenario.conf.ClusterConfReader;
import wavetank.sim.scenario.conf.ConfEnvironment;

/**
 * The {@code --config} option, which takes the servers from nats-server configuration files. Shared by several
 * commands.
 */
final class ConfigOption {
    @Option(
            names = "--config",
            paramLabel = "CONF",
            description =
                    "Define a server from a nats-server configuration file. Repeat for each server. To use one file for"
                            + " several servers, name each one: --config 'nats.conf --name n1'.")
    private List<String> files = new ArrayList<>();

    boolean isPresent() {
        return !files.isEmpty();
    }

    /** Returns the option as command-line arguments with a leading space, or an empty string if it was not given. */
    String toArguments() {
        return files.stream().map(file -> " --config '" + file + "'").collect(Collectors.joining());
    }

    /** Reads the files and prints their warnings. Returns empty if the option was not given. */
    Optional<ClusterDefinition> read(CliConsole console) {
        if (files.isEmpty()) {
            return Optional.empty();
        }
        try {
            ClusterDefinition definition =
                    ClusterConfReader.read(files, "", ConfEnvironment.onDisk(console.environment()));
            OptionValues.checkSize(definition.topology());
            definition.warnings().forEach(console::printError);
            return Optional.of(definition);
        } catch (SyntaxException e) {
            throw new UsageException("--config: " + e.getMessage());
        }
    }
}
