package wavetank.sim.natscli.args;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import wavetank.sim.gocompat.GoStrconv;

/** The validated flags and arguments of a command line, including defaults and environment variables. */
public final class ParsedArgs {
    private final Map<String, List<String>> flags;
    private final Map<String, String> arguments;
    private final List<String> explicitFlags;

    /**
     * Creates an instance.
     *
     * @param explicitFlags names of the flags set explicitly on the command line
     */
    ParsedArgs(Map<String, List<String>> flags, Map<String, String> arguments, List<String> explicitFlags) {
        this.flags = new LinkedHashMap<>(flags);
        this.arguments = new LinkedHashMap<>(arguments);
        this.explicitFlags = List.copyOf(explicitFlags);
    }

    /** Returns a positional argument, or an empty string if it was omitted. */
    public String argument(String name) {
        return arguments.getOrDefault(name, "");
    }

    /** Returns whether a positional argument was given, even as an empty string. */
    public boolean hasArgument(String name) {
        return arguments.containsKey(name);
    }

    /** Returns a flag's last value, or an empty string if it has none. */
    public String string(String name) {
        List<String> values = strings(name);
        return values.isEmpty() ? "" : values.get(values.size() - 1);
    }

    public List<String> strings(String name) {
        return flags.getOrDefault(name, List.of());
    }

    public boolean isTrue(String name) {
        return string(name).equals("true");
    }

    /** Returns whether the flag was set explicitly on the command line. */
    public boolean isExplicit(String name) {
        return explicitFlags.contains(name);
    }

    /** Returns a numeric flag, or 0 if it has no value. */
    public long number(String name) {
        return parseNumber(string(name));
    }

    /** Returns a numeric positional argument, or 0 if it was omitted. */
    public long numberArgument(String name) {
        return parseNumber(argument(name));
    }

    /** Returns a duration flag (ns), or 0 if it has no value. */
    public long durationNanos(String name) {
        String text = string(name);
        try {
            return text.isEmpty() ? 0 : FiskDurations.parse(text);
        } catch (FiskDurations.InvalidDurationException e) {
            throw new AssertionError("unvalidated value of --" + name + ": " + text, e);
        }
    }

    private static long parseNumber(String text) {
        try {
            return text.isEmpty() ? 0 : GoStrconv.parseLenient(text);
        } catch (GoStrconv.InvalidNumberException e) {
            throw new AssertionError("unvalidated number: " + text, e);
        }
    }
}
