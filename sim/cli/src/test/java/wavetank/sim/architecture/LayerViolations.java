package wavetank.sim.architecture;

import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cluster.SimCluster;

/** Classes with forbidden dependencies, used to test the layer rule. They are never run. */
@SuppressWarnings("all")
final class LayerViolations {
    private LayerViolations() {}

    /** Depends on the engine. */
    static final class EngineUser {
        long readClock(SimCluster cluster) {
            return cluster.now();
        }
    }

    /** Depends on the command-line package. */
    static final class CliUser {
        int status(boolean ok) {
            return ok ? ExitCodes.OK : exitOf(ExitCodes.class);
        }

        private int exitOf(Class<ExitCodes> type) {
            return type.getSimpleName().length();
        }
    }
}
