package wavetank.sim.architecture;

import wavetank.sim.architecture.cycle.ParentPackageUser;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cluster.SimCluster;

/** Classes with forbidden dependencies, used to test the layer and cycle rules. They are never run. */
@SuppressWarnings("all")
public final class LayerViolations {
    private LayerViolations() {}

    /** Forms a package cycle with {@link ParentPackageUser}. */
    public record SubPackageUser(ParentPackageUser other) {}

    /** Depends on the engine. */
    static final class EngineUser {
        long readClock(SimCluster cluster) {
            return cluster.now();
        }
    }

    /** Depends on the command-line package. */
    static final class CliUser {
        int status(boolean ok) {
            return ok ? ExitCodes.OK : nameLength(ExitCodes.class);
        }

        private int nameLength(Class<ExitCodes> type) {
            return type.getSimpleName().length();
        }
    }
}
