package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.ServerSelector;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.ParsedFields;

/** What the forms of all actions share. */
final class ActionKeys {
    static final Key<ServerSelector> TARGET = Key.required("target", CommonParsers.SELECTOR, "Which servers.");

    private ActionKeys() {}

    /** An action whose value is its target or a map with {@code target}. */
    static Key<Action> serverAction(
            String keyword, String description, Function<ParsedFields, Action> factory, Key<?>... extraKeys) {
        return Key.optional(
                keyword,
                targetedParser(TARGET, factory, extraKeys).hint("servers", "here it is called 'target'"),
                description);
    }

    /** The form of an action that is the value of {@code targetKey} alone, or a map with that key and its own. */
    static MapParser<Action> targetedParser(
            Key<ServerSelector> targetKey, Function<ParsedFields, Action> factory, Key<?>... extraKeys) {
        List<Key<?>> keys = new ArrayList<>();
        keys.add(targetKey);
        keys.addAll(List.of(extraKeys));
        return withHints(MapParser.of(factory, keys).withShorthand(targetKey));
    }

    /** What people may write into an action and belongs beside it. */
    static <T> MapParser<T> withHints(MapParser<T> parser) {
        for (String key : List.of("at", "after", "when", "for", "every", "as", "via", "expect", "note", "answers")) {
            parser.hint(key, "it stands beside the action, not inside it");
        }
        return parser;
    }
}
