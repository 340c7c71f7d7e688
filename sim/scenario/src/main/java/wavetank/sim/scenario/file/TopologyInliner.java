package wavetank.sim.scenario.file;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.writer.ScenarioWriter;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;
import wavetank.sim.scenario.yaml.YamlWriter;

/** Rewrites a scenario file so that it does not depend on nats-server configuration files. */
public final class TopologyInliner {
    private static final List<String> REPLACED_KEYS = List.of("servers", "cluster", "clusters", "accounts", "user");

    private TopologyInliner() {}

    /**
     * Returns the scenario file {@code text} in self-contained form. The servers and accounts are inlined if they come
     * from configuration files or if the caller has replaced them ({@code overridden}); otherwise the text is returned
     * unchanged.
     */
    public static String inline(String text, Scenario scenario, boolean overridden) {
        YamlNode root = YamlReader.read(scenario.file(), text).orElseThrow();
        if (!overridden && !root.find("servers").map(YamlNode::isMap).orElse(false)) {
            return text;
        }
        Map<String, YamlNode> keys = new LinkedHashMap<>();
        YamlWriter.parse(ScenarioWriter.formatServersAndAccounts(scenario))
                .pairs()
                .forEach(pair -> keys.put(pair.key().keyText(), pair.value()));
        return YamlWriter.write(root, REPLACED_KEYS, keys);
    }
}
