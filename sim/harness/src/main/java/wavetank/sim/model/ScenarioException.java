package wavetank.sim.model;

/** Thrown when a scenario is invalid. The message has the form {@code FILE:LINE:COLUMN: problem}. */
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

    /** Returns the message without the file and location. */
    public String problem() {
        return problem;
    }
}
