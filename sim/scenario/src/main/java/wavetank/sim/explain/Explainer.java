package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import wavetank.core.meta.StreamAssignment;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.SpellingSuggester;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.scenario.phrase.NameParser;

/** Entry point of {@code explain}: parses a question and dispatches it to the explainer for its topic. */
public final class Explainer {
    /** The syntax of the supported questions. */
    public static final List<String> QUESTIONS = List.of(
            "placement STREAM",
            "placement --replicas N [--cluster C] [--tag T]... [--max-bytes B]",
            "leader GROUP",
            "lag GROUP SERVER",
            "quorum [GROUP]",
            "peer-remove SERVER [--all]",
            "peer-remove stream STREAM SERVER [--all]",
            "step N",
            "violation");

    private final ExplainContext context;

    public Explainer(ExplainContext context) {
        this.context = context;
    }

    /**
     * Returns the explanation for a question.
     *
     * @param words the tokens of the question, such as {@code placement ORDERS}
     * @throws InvalidQuestionException if the question is malformed or names an unknown stream, consumer or server
     */
    public Explanation explain(List<String> words) {
        String topic = words.isEmpty() ? "" : words.get(0);
        List<String> arguments = words.isEmpty() ? List.of() : words.subList(1, words.size());
        return switch (topic) {
            case "placement" -> new PlacementExplainer(context, this).explain(arguments);
            case "leader" ->
                new LeaderExplainer(context)
                        .explain(resolveGroup(requireGroupArgument(arguments, topic), arguments), arguments);
            case "lag" -> explainLag(arguments);
            case "quorum" ->
                new QuorumExplainer(context)
                        .explain(arguments.isEmpty() ? List.of() : List.of(resolveGroup(arguments, arguments)));
            case "peer-remove" -> new PeerRemoveExplainer(context, this).explain(arguments);
            case "step" -> new StepExplainer(context).explainStep(arguments);
            case "violation" -> new StepExplainer(context).explainViolation();
            default ->
                throw new InvalidQuestionException(
                        "unknown question '" + topic + "' (expected one of: " + String.join("; ", QUESTIONS) + ")");
        };
    }

    private static List<String> requireGroupArgument(List<String> arguments, String topic) {
        if (arguments.isEmpty()) {
            throw new InvalidQuestionException(
                    "'" + topic + "' requires a group: a stream, 'STREAM > CONSUMER' or meta");
        }
        return arguments;
    }

    private Explanation explainLag(List<String> arguments) {
        if (arguments.size() < 2) {
            throw new InvalidQuestionException("'lag' requires a group and a server, such as: lag ORDERS n1");
        }
        List<String> group = arguments.subList(0, arguments.size() - 1);
        return new LagExplainer(context)
                .explain(resolveGroup(group, arguments), resolveServer(arguments.get(arguments.size() - 1)));
    }

    private GroupRef resolveGroup(List<String> words, List<String> arguments) {
        String text = String.join(" ", words);
        GroupRef group;
        try {
            group = NameParser.parseGroup(text);
        } catch (SyntaxException e) {
            throw new InvalidQuestionException("'" + String.join(" ", arguments)
                    + "' is not a group: expected a stream, 'STREAM > CONSUMER' or meta");
        }
        if (!context.allGroups().contains(group)) {
            List<String> existingNames =
                    context.allGroups().stream().map(GroupRef::text).toList();
            String kind = group instanceof GroupRef.Consumer ? "consumer" : "stream";
            throw new InvalidQuestionException(
                    "unknown " + kind + " '" + group.text() + "'" + suggestion(group.text(), existingNames));
        }
        return group;
    }

    /** Returns the named stream, or throws {@link InvalidQuestionException} if it does not exist. */
    StreamAssignment resolveStream(String name) {
        List<String> existingNames = new ArrayList<>();
        for (StreamAssignment stream : context.streams()) {
            if (stream.name().equals(name)) {
                return stream;
            }
            existingNames.add(stream.name());
        }
        throw new InvalidQuestionException("unknown stream '" + name + "'" + suggestion(name, existingNames));
    }

    /** Returns the named server, or throws {@link InvalidQuestionException} if it does not exist. */
    SimServer resolveServer(String name) {
        SimServer server = context.cluster().server(name);
        if (server == null) {
            List<String> existingNames =
                    context.cluster().servers().stream().map(SimServer::name).toList();
            throw new InvalidQuestionException("unknown server '" + name + "'" + suggestion(name, existingNames));
        }
        return server;
    }

    private static String suggestion(String name, List<String> existingNames) {
        String didYouMean = SpellingSuggester.didYouMean(name, existingNames);
        if (!didYouMean.isEmpty()) {
            return didYouMean;
        }
        return existingNames.isEmpty()
                ? " (none exists)"
                : " (known: "
                        + String.join(
                                ", ",
                                new TreeSet<>(existingNames).stream().limit(8).toList()) + ")";
    }
}
