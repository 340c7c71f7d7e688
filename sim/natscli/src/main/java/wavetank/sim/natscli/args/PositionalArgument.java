package wavetank.sim.natscli.args;

/**
 * A positional argument of a command.
 *
 * @param placeholder text that the help shows instead of {@code <name>}, or empty
 * @param variadic whether it consumes all remaining words
 */
public record PositionalArgument(
        String name, String help, ValueType type, String placeholder, boolean required, boolean variadic) {
    /** Creates an optional string argument. */
    public static PositionalArgument string(String name, String help) {
        return new PositionalArgument(name, help, ValueType.STRING, "", false, false);
    }

    public static PositionalArgument of(ValueType type, String name, String help) {
        return new PositionalArgument(name, help, type, "", false, false);
    }

    public PositionalArgument asRequired() {
        return new PositionalArgument(name, help, type, placeholder, true, variadic);
    }

    public PositionalArgument withPlaceholder(String value) {
        return new PositionalArgument(name, help, type, value, required, variadic);
    }

    /** Returns a copy that consumes all remaining words. */
    public PositionalArgument asVariadic() {
        return new PositionalArgument(name, help, type, placeholder, required, true);
    }
}
