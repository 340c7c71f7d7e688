package wavetank.sim.explain;

/** Thrown when a question is malformed, names an unknown entity, or cannot be answered in the current state. */
public final class InvalidQuestionException extends RuntimeException {
    InvalidQuestionException(String message) {
        super(message);
    }
}
