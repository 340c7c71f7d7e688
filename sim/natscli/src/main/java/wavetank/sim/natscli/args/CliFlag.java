package wavetank.sim.natscli.args;

import java.util.List;
import java.util.Locale;
import wavetank.sim.gocompat.GoText;

/**
 * A flag of a command.
 *
 * @param shortName short name, or {@link #NO_SHORT_NAME}
 * @param placeholder text that the help shows for the value; empty to derive it from the default or the name
 * @param defaults default values
 * @param envVar environment variable that overrides the default, or empty
 * @param choices allowed values of a {@link ValueType#CHOICE} flag
 */
public record CliFlag(
        String name,
        String help,
        ValueType type,
        char shortName,
        String placeholder,
        List<String> defaults,
        String envVar,
        List<String> choices,
        boolean repeatable,
        boolean hidden) {
    /** Marks a flag without a short name. */
    public static final char NO_SHORT_NAME = 0;

    public CliFlag {
        defaults = List.copyOf(defaults);
        choices = List.copyOf(choices);
    }

    public static CliFlag of(ValueType type, String name, String help) {
        return new CliFlag(
                name, help, type, NO_SHORT_NAME, "", List.of(), "", List.of(), type == ValueType.KEY_VALUE, false);
    }

    public static CliFlag bool(String name, String help) {
        return of(ValueType.BOOL, name, help);
    }

    /** Creates a boolean flag that {@code --no-<name>} turns off. */
    public static CliFlag negatable(String name, String help) {
        return of(ValueType.NEGATABLE_BOOL, name, help);
    }

    public static CliFlag string(String name, String help) {
        return of(ValueType.STRING, name, help);
    }

    public static CliFlag choice(String name, String help, String... choices) {
        return new CliFlag(
                name, help, ValueType.CHOICE, NO_SHORT_NAME, "", List.of(), "", List.of(choices), false, false);
    }

    public CliFlag withShortName(char value) {
        return new CliFlag(name, help, type, value, placeholder, defaults, envVar, choices, repeatable, hidden);
    }

    public CliFlag withPlaceholder(String value) {
        return new CliFlag(name, help, type, shortName, value, defaults, envVar, choices, repeatable, hidden);
    }

    public CliFlag withDefault(String... defaultValues) {
        return new CliFlag(
                name, help, type, shortName, placeholder, List.of(defaultValues), envVar, choices, repeatable, hidden);
    }

    public CliFlag withEnvVar(String value) {
        return new CliFlag(name, help, type, shortName, placeholder, defaults, value, choices, repeatable, hidden);
    }

    /** Returns a copy of this flag that may appear several times on a command line. */
    public CliFlag asRepeatable() {
        return new CliFlag(name, help, type, shortName, placeholder, defaults, envVar, choices, true, hidden);
    }

    /** Returns a copy of this flag that help pages do not list. */
    public CliFlag asHidden() {
        return new CliFlag(name, help, type, shortName, placeholder, defaults, envVar, choices, repeatable, true);
    }

    /**
     * Returns the value shown in the help: the placeholder, else the first default, else the flag's name in uppercase.
     */
    String displayPlaceholder() {
        if (!placeholder.isEmpty()) {
            return placeholder;
        }
        if (defaults.isEmpty()) {
            return name.toUpperCase(Locale.ROOT);
        }
        String ellipsis = defaults.size() > 1 ? "..." : "";
        boolean quoted = type == ValueType.STRING && !repeatable;
        return (quoted ? GoText.quote(defaults.get(0)) : defaults.get(0)) + ellipsis;
    }

    String displayHelp() {
        return envVar.isEmpty() ? help : help + " ($" + envVar + ")";
    }
}
