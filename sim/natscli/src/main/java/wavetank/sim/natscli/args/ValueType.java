package wavetank.sim.natscli.args;

/** The value type of a flag or argument, which determines its validation and its form in the help. */
public enum ValueType {
    /** A boolean flag, which takes no value. */
    BOOL,
    /** A boolean flag that the {@code --no-} prefix turns off. */
    NEGATABLE_BOOL,
    STRING,
    /** One of a fixed list of values. */
    CHOICE,
    /** A Go {@code int}, which the real CLI parses as a float and truncates. */
    INT,
    INT64,
    UINT32,
    UINT64,
    DURATION,
    /** {@code key=value} or {@code key:value}. */
    KEY_VALUE,
    /** A regular expression. */
    PATTERN,
    /** The path of an existing file. */
    FILE;

    /** Returns whether flags of this type take no value. */
    boolean isBool() {
        return this == BOOL || this == NEGATABLE_BOOL;
    }
}
