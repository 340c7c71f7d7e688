package wavetank.sim.model;

/** A constraint on a measured count or duration (µs). {@code high} is used only by {@link Operator#BETWEEN}. */
public record NumericComparison(Operator operator, long low, long high) {
    /** The relation between the measured value and {@code low}. */
    public enum Operator {
        EQUAL,
        AT_MOST,
        AT_LEAST,
        LESS,
        MORE,
        BETWEEN
    }

    public static NumericComparison of(Operator operator, long number) {
        return new NumericComparison(operator, number, number);
    }

    public boolean test(long measured) {
        return switch (operator) {
            case EQUAL -> measured == low;
            case AT_MOST -> measured <= low;
            case AT_LEAST -> measured >= low;
            case LESS -> measured < low;
            case MORE -> measured > low;
            case BETWEEN -> measured >= low && measured <= high;
        };
    }

    /** Returns whether some value greater than {@code n} satisfies this comparison. */
    public boolean allowsMoreThan(long n) {
        return switch (operator) {
            case EQUAL, AT_MOST -> low > n;
            case LESS -> low - 1 > n;
            case AT_LEAST, MORE -> true;
            case BETWEEN -> high > n;
        };
    }

    /** Returns the comparison of a count in scenario syntax, such as {@code <= 5}. */
    public String text() {
        return switch (operator) {
            case EQUAL -> Long.toString(low);
            case AT_MOST -> "<= " + low;
            case AT_LEAST -> ">= " + low;
            case LESS -> "< " + low;
            case MORE -> "> " + low;
            case BETWEEN -> "between " + low + " and " + high;
        };
    }
}
