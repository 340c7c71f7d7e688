package wavetank.sim.harness.fault;

import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.Action;

/**
 * Injects wall-clock faults: skew, jump, drift and strobe (the clock repeatedly jumps forward and back). The offsets of
 * overlapping faults add up.
 */
final class ClockFaultInjector {
    /**
     * Largest supported drift; a real kernel slews its clock by at most 500 ppm. Up to this limit, drift changes timers
     * by at most 0.1%, an effect that is not simulated.
     */
    private static final double MAX_DRIFT_PPM = 1_000;

    /** Shortest supported strobe period in µs. A shorter period has the same effect but is expensive to simulate. */
    private static final long MIN_STROBE_PERIOD = MILLISECOND;

    private static final double MILLION = 1e6;

    private final SimCluster cluster;

    ClockFaultInjector(SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns whether the fault's drift and strobe period are within the supported range. */
    static boolean supports(Action.Clock fault) {
        return Math.abs(fault.driftPpm().orElse(0)) <= MAX_DRIFT_PPM
                && fault.strobe()
                        .map(s -> s.periodMicros() >= MIN_STROBE_PERIOD)
                        .orElse(true);
    }

    /** Injects the fault and returns the action that undoes it. */
    Runnable apply(Action.Clock fault, List<SimServer> servers) {
        ClockShift shift = new ClockShift(servers);
        shift.shiftBy(fault.skewMicros().orElse(0) + fault.jumpMicros().orElse(0));
        fault.driftPpm().ifPresent(ppm -> shift.drift(ppm / MILLION, cluster.now()));
        fault.strobe().ifPresent(strobe -> shift.strobe(strobe.amplitudeMicros(), strobe.periodMicros() / 2));
        return shift::end;
    }

    /** The offset that one fault has applied to the clocks of its servers. */
    private final class ClockShift {
        private final List<SimServer> servers;
        private long offset;
        private boolean ended;

        ClockShift(List<SimServer> servers) {
            this.servers = servers;
        }

        void shiftBy(long micros) {
            servers.forEach(server -> server.skewClock(micros));
            offset += micros;
        }

        /** Applies the accumulated drift once per second. */
        void drift(double rate, long startedAt) {
            schedule(SECOND, () -> {
                long elapsedSeconds = (cluster.now() - startedAt) / SECOND;
                shiftBy(Math.round(elapsedSeconds * SECOND * rate) - Math.round((elapsedSeconds - 1) * SECOND * rate));
                drift(rate, startedAt);
            });
        }

        void strobe(long amplitude, long halfPeriod) {
            shiftBy(amplitude);
            schedule(Math.max(1, halfPeriod), () -> strobe(-amplitude, halfPeriod));
        }

        private void schedule(long micros, Runnable action) {
            cluster.loop().at(cluster.now() + micros, () -> {
                if (!ended) {
                    action.run();
                }
            });
        }

        void end() {
            ended = true;
            shiftBy(-offset);
        }
    }
}
