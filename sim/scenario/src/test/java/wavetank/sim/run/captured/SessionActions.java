package wavetank.sim.run.captured;

import static wavetank.core.kernel.Micros.SECOND;

import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.run.ClusterFixture;

/** Applies the process actions of a captured session to a simulated server. */
public final class SessionActions {
    private SessionActions() {}

    public static void apply(ClusterFixture fixture, String verb, SimServer server) {
        SimCluster cluster = fixture.run().cluster();
        switch (verb) {
            case "kill" -> cluster.kill(server);
            case "stop" -> cluster.stop(server);
            case "pause" -> cluster.pause(server);
            case "resume" -> cluster.resume(server);
            case "wipe" -> cluster.wipe(server);
            case "start" -> cluster.start(server);
            case "lame-duck" -> cluster.enterLameDuckMode(server);
            case "restart" -> {
                cluster.stop(server);
                fixture.await(server.name() + " down", SECOND, () -> !server.isRunning());
                cluster.start(server);
            }
            default -> throw new AssertionError(verb);
        }
    }
}
