package wavetank.sim.scenario;

/** A scenario that cannot be run as written; the message is {@code FILE:LINE:COL: what, and what would be right}. */
public final class ScenarioException extends RuntimeException {
    private final String file;
    private final SourceLocation location;
    private final String problem;

    public ScenarioException(String file, SourceLocation location, String problem) {
        super(file + ":" + location.line() + ":" + location.column() + ": " + problem);
        this.file = file;
        this.location = location;
        this.problem = problem;
    }

    public String file() {
        return file;
    }

    public SourceLocation location() {
        return location;
    }

    /** The message without file and place. */
    public String problem() {
        return problem;
    }
}
