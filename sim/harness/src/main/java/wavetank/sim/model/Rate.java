package wavetank.sim.model;

import wavetank.core.kernel.Micros;

/** A rate of {@code events} evenly spaced events per {@code perMicros}. */
public record Rate(long events, long perMicros) {
    public static Rate perSecond(long events) {
        return new Rate(events, Micros.SECOND);
    }

    /**
     * Returns the time of the 0-based event {@code k} in µs after the first event. Rounding errors do not accumulate.
     */
    public long dueMicros(long k) {
        long periods = k / events;
        return periods * perMicros + k % events * perMicros / events;
    }
}
