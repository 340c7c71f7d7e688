package wavetank.sim.scenario.conf;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.model.topology.ClusterDefinition;

/** In-memory files and environment variables for configuration tests. */
final class InMemoryConfEnvironment implements ConfEnvironment {
    private final SortedMap<String, String> files = new TreeMap<>();
    private final SortedMap<String, String> variables = new TreeMap<>();

    InMemoryConfEnvironment withFile(String file, String text) {
        files.put(file, text);
        return this;
    }

    InMemoryConfEnvironment withVariable(String variable, String value) {
        variables.put(variable, value);
        return this;
    }

    ClusterDefinition readCluster(String... invocations) {
        return ClusterConfReader.read(List.of(invocations), "", this);
    }

    /** Reads one file as two servers, since a cluster needs more than one. */
    ClusterDefinition readAsTwoServers(String file) {
        return readCluster(file, file + " --name other");
    }

    @Override
    public String read(String path) throws IOException {
        String text = files.get(path);
        if (text == null) {
            throw new IOException(path);
        }
        return text;
    }

    @Override
    public Optional<String> variable(String name) {
        return Optional.ofNullable(variables.get(name));
    }
}
