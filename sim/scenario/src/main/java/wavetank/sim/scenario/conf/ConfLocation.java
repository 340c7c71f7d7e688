package wavetank.sim.scenario.conf;

import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.SourceLocation;

/** A file name and a position in that file. */
record ConfLocation(String file, SourceLocation position) {
    /** Creates an exception for an error at this location. */
    ScenarioException error(String problem) {
        return new ScenarioException(file, position, problem);
    }

    @Override
    public String toString() {
        return file + ":" + position.line() + ":" + position.column();
    }
}
