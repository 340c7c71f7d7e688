package wavetank.sim.scenario.file;

import java.util.List;
import java.util.Optional;
import wavetank.sim.model.Action;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.scenario.phrase.NameParser;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.NameKind;
import wavetank.sim.scenario.yaml.NodeParser;
import wavetank.sim.scenario.yaml.NodeParsers;
import wavetank.sim.scenario.yaml.NodeSchema;
import wavetank.sim.scenario.yaml.ParsedFields;
import wavetank.sim.scenario.yaml.YamlNode;

/** Parser for commands, workload control and the other operator actions. */
final class OperatorActionParser {
    /** The topics that {@code explain} supports. */
    private static final List<String> EXPLAIN_TOPICS =
            List.of("placement", "leader", "lag", "quorum", "peer-remove", "step", "violation");

    /** The built-in user of the system account. */
    private static final String ADMIN = "admin";

    private static final Key<TextTemplate> SUBJECT =
            Key.required("subject", CommonParsers.TEMPLATE, "Request subject.");
    private static final Key<TextTemplate> BODY = Key.optional(
            "body",
            NodeParsers.of(OperatorActionParser::body, new NodeSchema.Any()),
            "Request body: a JSON string, or YAML that is converted to JSON.");
    private static final Key<String> AS = Key.optional(
            "as", NodeParsers.text("app", ADMIN), "User that sends the request. Default: the scenario's user.");

    private static final NodeParser<Optional<String>> WORKLOAD =
            NodeParsers.of(OperatorActionParser::workload, new NodeSchema.Text(List.of(), List.of("all")));

    static final List<Key<? extends Action>> ALL = List.of(
            Key.optional(
                    "step-down",
                    NodeParsers.of(
                            OperatorActionParser::stepDown, new NodeSchema.Text(List.of(), List.of("ORDERS", "meta"))),
                    "Requests a step-down of a group's leader, without waiting."),
            Key.optional(
                    "run",
                    NodeParsers.map(CommonParsers.COMMAND, Action.Run::new),
                    "Runs a nats command, which must succeed."),
            Key.optional(
                    "show",
                    NodeParsers.map(CommonParsers.COMMAND, Action.Show::new),
                    "Runs a nats command and ignores its exit status."),
            Key.optional(
                    "api",
                    MapParser.of(OperatorActionParser::api, SUBJECT, BODY, AS),
                    "Sends a raw API request and prints the response."),
            Key.optional(
                    "explain",
                    NodeParsers.of(
                            OperatorActionParser::explain,
                            new NodeSchema.Text(List.of(), List.of("placement X", "leader X"))),
                    "Explains a placement, election, lag or quorum."),
            Key.optional(
                    "add workload",
                    NodeParsers.map(
                            CommonParsers.request(NodeParsers.lazy(() -> WorkloadParser.SINGLE)),
                            Action.AddWorkload::new),
                    "Starts a new workload. Takes the keys of a workload; its times count from this entry."),
            Key.optional(
                    "start workload",
                    NodeParsers.map(WORKLOAD, Action.StartWorkload::new),
                    "Starts the named workload, or all."),
            Key.optional(
                    "stop workload",
                    NodeParsers.map(WORKLOAD, Action.StopWorkload::new),
                    "Stops the named workload, or all."),
            Key.optional(
                    "settle",
                    NodeParsers.of(OperatorActionParser::settle, new NodeSchema.YesNo()),
                    "Stops the workloads, reverts all faults and waits for convergence. The value must be yes."),
            Key.optional("mark", NodeParsers.map(NodeParsers.text(), Action.Mark::new), "Prints a line in the output."),
            Key.optional("wait", NodeParsers.map(CommonParsers.DURATION, Action.Wait::new), "Advances virtual time."));

    private OperatorActionParser() {}

    private static Action stepDown(YamlNode value) {
        GroupRef group = value.parse(NameParser::parseGroup);
        ReferenceChecker.forNode(value).checkGroup(group);
        return new Action.StepDown(group);
    }

    private static Action api(ParsedFields fields) {
        if (fields.get(SUBJECT).text().isBlank()) {
            throw fields.error(SUBJECT, "'api' requires a subject, such as $JS.API.INFO");
        }
        fields.find(AS).filter(user -> !user.equals(ADMIN)).ifPresent(user -> fields.context()
                .defer(fields.nodeOf(AS).location(), s -> AccountParser.checkUser(s.accounts(), user)));
        return new Action.Api(fields.get(SUBJECT), fields.get(BODY, TextTemplate.literal("")), fields.find(AS));
    }

    private static TextTemplate body(YamlNode value) {
        String json = value.isScalar() ? value.text() : YamlToJson.convert(value);
        TextTemplate template = value.isScalar()
                ? value.parse(CommonParsers.templateParser(value)::parse)
                : CommonParsers.templateParser(value).parse(json);
        ReferenceChecker.forNode(value).checkTemplate(template);
        return template;
    }

    private static Action explain(YamlNode value) {
        List<TextTemplate> words = CommonParsers.ARGUMENTS.parse(value);
        String topic = words.isEmpty() ? "" : words.get(0).text();
        if (!EXPLAIN_TOPICS.contains(topic)) {
            String suggestion = SpellingSuggester.didYouMean(topic, EXPLAIN_TOPICS);
            throw value.error("unknown explain topic '" + topic + "'"
                    + (suggestion.isEmpty() ? " (known: " + String.join(", ", EXPLAIN_TOPICS) + ")" : suggestion));
        }
        return new Action.Explain(CommonParsers.TEMPLATE.parse(value), words);
    }

    private static Optional<String> workload(YamlNode value) {
        String name = value.text();
        if (name.equals("all")) {
            return Optional.empty();
        }
        value.context().requireDeclared(NameKind.WORKLOAD, name, value.location());
        return Optional.of(name);
    }

    private static Action settle(YamlNode value) {
        if (!NodeParsers.yesNo().parse(value)) {
            throw value.error("expected 'settle: yes' ('settle: no' is a top-level key)");
        }
        return new Action.Settle();
    }
}
