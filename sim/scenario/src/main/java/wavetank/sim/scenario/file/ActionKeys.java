package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import wavetank.sim.model.Action;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapParser;
import wavetank.sim.scenario.yaml.ParsedFields;

/** Helpers for defining the YAML keys that name the actions of a scenario's timeline, such as {@code kill}. */
final class ActionKeys {
    static final Key<ServerSelector> TARGET = Key.required("target", CommonParsers.SELECTOR, "Target servers.");

    private ActionKeys() {}

    /** Defines an action whose value is either a server selector or a map with a {@code target} key. */
    static Key<Action> serverAction(
            String keyword, String description, Function<ParsedFields, Action> factory, Key<?>... extraKeys) {
        return Key.optional(
                keyword, targetedParser(TARGET, factory, extraKeys).hint("servers", "use 'target'"), description);
    }

    /**
     * Returns a parser for a map with {@code targetKey} and the action's other keys. The value of {@code targetKey}
     * alone is accepted as a shorthand.
     */
    static MapParser<Action> targetedParser(
            Key<ServerSelector> targetKey, Function<ParsedFields, Action> factory, Key<?>... extraKeys) {
        List<Key<?>> keys = new ArrayList<>();
        keys.add(targetKey);
        keys.addAll(List.of(extraKeys));
        return withMisplacedKeyHints(MapParser.of(factory, keys).withShorthand(targetKey));
    }

    /** Adds error hints for keys that belong to the timeline entry but are mistakenly nested inside its action. */
    static <T> MapParser<T> withMisplacedKeyHints(MapParser<T> parser) {
        for (String key : List.of("at", "after", "when", "for", "every", "as", "via", "expect", "note", "answers")) {
            parser.hint(key, "put it next to the action, not inside it");
        }
        return parser;
    }
}
