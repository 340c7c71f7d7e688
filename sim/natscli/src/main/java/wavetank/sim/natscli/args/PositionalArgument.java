package wavetank.sim.natscli.args;

/**
 * A word that a command takes by position.
 *
 * @param withPlaceholder what the argument table of help shows instead of {@code <name>}, or empty
 * @param variadic takes all words that follow
 */
public record PositionalArgument(
        String name, String help, ValueType type, String placeholder, boolean required, boolean variadic) {
    /** A word that may be left out. */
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

    /** Takes all words that follow. */
    public PositionalArgument asVariadic() {
        return new PositionalArgument(name, help, type, placeholder, required, true);
    }
}
