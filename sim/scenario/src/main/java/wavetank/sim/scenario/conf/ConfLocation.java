package wavetank.sim.scenario.conf;

import wavetank.sim.scenario.ScenarioException;
import wavetank.sim.scenario.SourceLocation;

/** A place in one of several files. */
record ConfLocation(String file, SourceLocation position) {
    /** Something is wrong there; {@code problem} says what, and what would be right. */
    ScenarioException error(String problem) {
        return new ScenarioException(file, position, problem);
    }

    @Override
    public String toString() {
        return file + ":" + position.line() + ":" + position.column();
    }
}
