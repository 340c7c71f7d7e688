package wavetank.sim.model.text;

/** An enum constant with a keyword in scenario files and output. */
public interface Keyword {
    /** Returns the keyword, such as {@code message blocks}. */
    String keyword();
}
