package wavetank.sim.scenario;

/** An expectation with the words and the place in which the file has it. */
public record DeclaredExpectation(SourceLocation location, String text, Expectation expectation) {}
