package wavetank.sim.model;

/** An expectation together with its source text and location. */
public record DeclaredExpectation(SourceLocation location, String text, Expectation expectation) {}
