package wavetank.sim.natscli.args;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import wavetank.sim.gocompat.GoStrconv;

/** What a command line said, defaults and environment filled in. Texts have been checked against their kinds. */
public final class ParsedArgs {
    private final Map<String, List<String>> flags;
    private final Map<String, String> arguments;
    private final List<String> explicitFlags;

    /** @param explicitFlags names of the flags that the command line itself set */
    ParsedArgs(Map<String, List<String>> flags, Map<String, String> arguments, List<String> explicitFlags) {
        this.flags = new LinkedHashMap<>(flags);
        this.arguments = new LinkedHashMap<>(arguments);
        this.explicitFlags = List.copyOf(explicitFlags);
    }

    /** An argument's word, empty when it was left out. */
    public String argument(String name) {
        return arguments.getOrDefault(name, "");
    }

    /** Whether an argument was there, be it an empty word. */
    public boolean hasArgument(String name) {
        return arguments.containsKey(name);
    }

    /** A flag's last value, empty when it has none. */
    public String string(String name) {
        List<String> all = strings(name);
        return all.isEmpty() ? "" : all.get(all.size() - 1);
    }

    public List<String> strings(String name) {
        return flags.getOrDefault(name, List.of());
    }

    public boolean isTrue(String name) {
        return string(name).equals("true");
    }

    /** Whether the command line itself set the flag. */
    public boolean isExplicit(String name) {
        return explicitFlags.contains(name);
    }

    /** The value of a flag of a number kind, 0 when it has none. */
    public long number(String name) {
        return parseNumber(string(name));
    }

    /** The same of an argument. */
    public long numberArgument(String name) {
        return parseNumber(argument(name));
    }

    /** Nanoseconds, 0 when the flag has no value. */
    public long durationNanos(String name) {
        String text = string(name);
        try {
            return text.isEmpty() ? 0 : FiskDurations.parse(text);
        } catch (FiskDurations.InvalidDurationException e) {
            throw new AssertionError(name + " was not checked: " + text, e);
        }
    }

    private static long parseNumber(String text) {
        try {
            return text.isEmpty() ? 0 : GoStrconv.parseLenient(text);
        } catch (GoStrconv.InvalidNumberException e) {
            throw new AssertionError("not checked: " + text, e);
        }
    }
}
