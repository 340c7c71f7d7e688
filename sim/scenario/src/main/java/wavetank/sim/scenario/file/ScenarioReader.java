package wavetank.sim.scenario.file;

import java.util.List;
import java.util.Optional;
import wavetank.sim.model.Scenario;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;
import wavetank.sim.model.topology.AccountSpec;
import wavetank.sim.model.topology.ClusterDefinition;
import wavetank.sim.scenario.yaml.ParseContext;
import wavetank.sim.scenario.yaml.YamlNode;
import wavetank.sim.scenario.yaml.YamlReader;

/** The entry point for parsing scenario files. */
public final class ScenarioReader {
    private ScenarioReader() {}

    /**
     * Parses a scenario.
     *
     * @param fileName the name to show in messages and output
     * @throws ScenarioException at the first error
     */
    public static Scenario read(String fileName, String text) {
        return read(fileName, text, Optional.empty());
    }

    /**
     * Parses a scenario, replacing its servers and accounts with {@code override} if that is present.
     *
     * @throws ScenarioException at the first error, such as a reference to a server that the replacement lacks
     */
    public static Scenario read(String fileName, String text, Optional<ClusterDefinition> override) {
        YamlNode root = YamlReader.read(fileName, text)
                .filter(value -> !value.isNull())
                .orElseThrow(() -> new ScenarioException(
                        fileName,
                        SourceLocation.UNKNOWN,
                        "the file is empty: expected at least the keys 'scenario' and 'servers'"));
        if (!root.isMap()) {
            throw root.error(
                    "expected a map with at least the keys 'scenario' and 'servers', but found " + root.describeType());
        }
        override.or(() -> root.find(ScenarioSchema.SERVERS.name()).flatMap(TopologyParser::readConfFiles))
                .ifPresent(root.context()::setClusterDefinition);
        prescan(root);
        Scenario scenario = ScenarioSchema.SCENARIO.parse(root);
        root.context().runDeferredChecks(scenario);
        return scenario;
    }

    /**
     * Records what the main parsing pass needs in advance: the default account, the source range of each timeline
     * entry, and the labels declared with {@code as}. Invalid input is ignored here and reported by the main pass.
     */
    private static void prescan(YamlNode root) {
        ParseContext context = root.context();
        context.setDefaultAccount(AccountSpec.APP);
        root.find(ScenarioSchema.ACCOUNTS.name())
                .ifPresent(accounts -> context.setDefaultAccount(firstAccountName(accounts)));
        context.clusterDefinition()
                .ifPresent(definition ->
                        context.setDefaultAccount(definition.accounts().get(0).name()));
        root.find(ScenarioSchema.TIMELINE.name()).filter(YamlNode::isList).ifPresent(timeline -> timeline.list()
                .forEach(ScenarioReader::registerEntry));
    }

    private static String firstAccountName(YamlNode accounts) {
        List<YamlNode> accountNodes = accounts.isList() ? accounts.list() : List.of(accounts);
        return accountNodes.stream()
                .map(account -> account.find("name").orElse(account))
                .filter(YamlNode::isScalar)
                .map(YamlNode::text)
                .filter(name -> !name.equals(AccountSpec.SYSTEM))
                .findFirst()
                .orElse(AccountSpec.APP);
    }

    private static void registerEntry(YamlNode entry) {
        entry.context().entrySpans().add(new ParseContext.Span(entry.location(), entry.endLocation()));
        entry.find("as")
                .filter(YamlNode::isScalar)
                .ifPresent(as -> entry.context().labels().add(as.text()));
    }
}
