package wavetank.sim.natscli.args;

/** What a flag or argument holds; decides how its text is checked and how help shows it. */
public enum ValueType {
    /** A flag without a value. */
    BOOL,
    /** A flag without a value that {@code --no-} turns off. */
    NEGATABLE_BOOL,
    STRING,
    /** One of a list of words. */
    CHOICE,
    /** Go {@code int}, which the parser reads as a float. */
    INT,
    INT64,
    UINT32,
    UINT64,
    DURATION,
    /** {@code key=value} or {@code key:value}. */
    KEY_VALUE,
    /** A regular expression. */
    PATTERN,
    /** The path of a file that must be there. */
    FILE;

    /** Whether it stands alone on the command line. */
    boolean isBool() {
        return this == BOOL || this == NEGATABLE_BOOL;
    }
}
