package wavetank.sim.architecture;

import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cluster.SimCluster;

/** Classes that know what they must not; nobody runs them. */
@SuppressWarnings("all")
final class LayerViolations {
    private LayerViolations() {}

    /** Looks into the simulator. */
    static final class EngineUser {
        long readClock(SimCluster cluster) {
            return cluster.now();
        }
    }

    /** Uses the command line. */
    static final class CliUser {
        int status(boolean ok) {
            return ok ? ExitCodes.OK : exitOf(ExitCodes.class);
        }

        private int exitOf(Class<ExitCodes> type) {
            return type.getSimpleName().length();
        }
    }
}
