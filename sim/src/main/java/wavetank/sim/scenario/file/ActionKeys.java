package wavetank.sim.scenario.file;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import wavetank.sim.scenario.Action;
import wavetank.sim.scenario.Selector;
import wavetank.sim.scenario.yaml.Fields;
import wavetank.sim.scenario.yaml.Key;
import wavetank.sim.scenario.yaml.MapForm;

/** What the forms of all actions share. */
final class ActionKeys {
    static final Key<Selector> TARGET = Key.required("target", Basics.SELECTOR, "Which servers.");

    private ActionKeys() {}

    /** An action whose value is its target or a map with {@code target}. */
    static Key<Action> onServers(String word, String about, Function<Fields, Action> make, Key<?>... own) {
        return Key.optional(word, aimed(TARGET, make, own).hint("servers", "here it is called 'target'"), about);
    }

    /** The form of an action that is the value of {@code whom} alone, or a map with that key and its own. */
    static MapForm<Action> aimed(Key<Selector> whom, Function<Fields, Action> make, Key<?>... own) {
        List<Key<?>> keys = new ArrayList<>();
        keys.add(whom);
        keys.addAll(List.of(own));
        return withHints(MapForm.of(make, keys).orJust(whom));
    }

    /** What people may write into an action and belongs beside it. */
    static <T> MapForm<T> withHints(MapForm<T> form) {
        for (String key : List.of("at", "after", "when", "for", "every", "as", "via", "expect", "note", "answers")) {
            form.hint(key, "it stands beside the action, not inside it");
        }
        return form;
    }
}
