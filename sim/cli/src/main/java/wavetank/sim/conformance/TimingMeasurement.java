package wavetank.sim.conformance;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * A timing that is measured in the simulator and compared with samples from a real cluster.
 *
 * @param name the name used on the command line
 * @param title the start and end events of the timing
 * @param servers the cluster size
 * @param load the machine load while the real samples were recorded
 * @param seedDivisor the requested number of seeds is divided by this value; greater than 1 for trials that are
 *     slow to simulate
 * @param note caveats about the real samples, or empty
 */
public record TimingMeasurement(
        String name,
        String title,
        int servers,
        MachineLoad load,
        int seedDivisor,
        SampleSource real,
        Trial trial,
        String note) {
    /**
     * The location of the real samples: CSV files, a column, and the first-column value that selects rows (empty for
     * all rows).
     */
    record SampleSource(List<String> files, String column, String rowKey) {}

    /** Performs the timed operation on a cluster that has reached a steady state. */
    interface Trial {
        /** Returns the elapsed times in µs: several if the operation is repeated on the same cluster. */
        long[] times(TimingFixture fixture);
    }

    /** A trial that yields a single time in µs. */
    private interface SingleTrial {
        long time(TimingFixture fixture);
    }

    private static final String PEER_REMOVE_SAMPLES = "f-stream-peer-remove-T5";
    private static final String ADVISORY_COLUMN = "to_advisory_timestamp_ms";

    /**
     * Number of consecutive follower restarts on one simulated cluster. It matches the 30 restarts that were timed on
     * one real cluster.
     */
    private static final int RESTARTS = 30;

    private static final Map<String, String> NOTES = Map.ofEntries(
            Map.entry(
                    "f-0",
                    "two peaks (1-1.5 s and 2-2.5 s); the slower peak holds 50% of the real samples and 40% of the"
                            + " simulated ones; in other real runs, 50% when idle and 17% at load average 2-11"),
            Map.entry(
                    "f-100k",
                    "only 10 real samples; the leader's log is sized to match their four catch-up rounds;"
                            + " six more samples with a shorter log took 8.1-9.5 s"),
            Map.entry("g", "real: 30 samples, plus 60 at load average 4-11"),
            Map.entry(
                    "g2",
                    "real: 25 samples, plus 60 at load average 2-7; the 30 samples of one cluster are correlated,"
                            + " so the median needs at least 500 seeds"),
            Map.entry("f-0any", "real: a separate series of 60 samples on an idle machine, 27 of them above 2 s"),
            Map.entry("d-T3q", "real: a separate series of 120 samples"),
            Map.entry("e-T3q", "real: a separate series of 120 samples"),
            Map.entry("e-T5q", "real: a separate series of 120 samples"));

    /**
     * All measurements, ordered by name. A name starts with the letter of its experiment, which also prefixes the
     * experiment's sample files. {@code T3} and {@code T5} give the number of servers, and {@code q} marks samples from
     * an idle (quiet) machine.
     */
    public static final List<TimingMeasurement> ALL = List.of(
            timeToLeaderAdvisory(
                    "a-T3",
                    "stream leader killed → new leader",
                    3,
                    "a-kill-stream-leader-T3",
                    TimingTrials::killStreamLeader),
            timeToLeaderAdvisory(
                    "a-T5",
                    "stream leader killed → new leader",
                    5,
                    "a-kill-stream-leader-T5",
                    TimingTrials::killStreamLeader),
            timeToLeaderAdvisory(
                    "b-T3",
                    "meta leader killed → new leader",
                    3,
                    "b-kill-meta-leader-T3",
                    TimingTrials::killMetaLeader),
            timeToLeaderAdvisory(
                    "b-T5",
                    "meta leader killed → new leader",
                    5,
                    "b-kill-meta-leader-T5",
                    TimingTrials::killMetaLeader),
            timeToLeaderAdvisory(
                            "c-T3",
                            "stream step-down → new leader",
                            3,
                            "c-stream-step-down-T3",
                            TimingTrials::stepDownStream)
                    .withLoad(MachineLoad.BUSY),
            timeToLeaderAdvisory(
                            "c-T5",
                            "stream step-down → new leader",
                            5,
                            "c-stream-step-down-T5",
                            TimingTrials::stepDownStream)
                    .withLoad(MachineLoad.BUSY),
            timeToLeaderAdvisory(
                            "d-T3", "meta step-down → new leader", 3, "d-meta-step-down-T3", TimingTrials::stepDownMeta)
                    .withLoad(MachineLoad.BUSY),
            timeToLeaderAdvisory(
                            "d-T3q",
                            "meta step-down → new leader",
                            3,
                            "d-meta-step-down-quiet-T3",
                            TimingTrials::stepDownMeta)
                    .withLoad(MachineLoad.QUIET),
            timeToLeaderAdvisory(
                            "d-T5", "meta step-down → new leader", 5, "d-meta-step-down-T5", TimingTrials::stepDownMeta)
                    .withLoad(MachineLoad.BUSY),
            timeToLeaderAdvisory(
                            "e-T3",
                            "consumer step-down → new leader",
                            3,
                            "e-consumer-step-down-T3",
                            TimingTrials::stepDownConsumer)
                    .withLoad(MachineLoad.BUSIEST),
            timeToLeaderAdvisory(
                            "e-T3q",
                            "consumer step-down → new leader",
                            3,
                            "e-consumer-step-down-quiet-T3",
                            TimingTrials::stepDownConsumer)
                    .withLoad(MachineLoad.QUIET),
            timeToLeaderAdvisory(
                            "e-T5",
                            "consumer step-down → new leader",
                            5,
                            "e-consumer-step-down-T5",
                            TimingTrials::stepDownConsumer)
                    .withLoad(MachineLoad.BUSY),
            timeToLeaderAdvisory(
                            "e-T5q",
                            "consumer step-down → new leader",
                            5,
                            "e-consumer-step-down-quiet-T5",
                            TimingTrials::stepDownConsumer)
                    .withLoad(MachineLoad.QUIET),
            peerRemove(
                    "f-0",
                    0,
                    1,
                    PEER_REMOVE_SAMPLES,
                    "f-stream-peer-remove-loaded-T5",
                    "f-stream-peer-remove-quiet-moments-T5"),
            new TimingMeasurement(
                    "f-0any",
                    "peer-remove at a random time → caught up",
                    5,
                    MachineLoad.ANY,
                    1,
                    new SampleSource(List.of("f-stream-peer-remove-any-time-T5"), "replacement_current_ms", "0"),
                    asTrial(TimingTrials::peerRemoveAtAnyTime),
                    note("f-0any")),
            peerRemove("f-10k", 10_000, 10, PEER_REMOVE_SAMPLES),
            peerRemove("f-100k", 100_000, 100, PEER_REMOVE_SAMPLES),
            followerRestart("g", 0, "g-follower-restart-after-missing-T3", "g-follower-restart-after-missing-other-T3"),
            followerRestart(
                    "g2",
                    50,
                    "g2-follower-restart-while-publishing-T3",
                    "g2-follower-restart-while-publishing-other-T3"),
            quorumMeasurement(
                    "k",
                    "both followers killed → quorum lost",
                    "k-leader-loses-quorum-T3",
                    "quorum_lost_advisory_ms",
                    TimingTrials::loseQuorum),
            quorumMeasurement(
                    "l",
                    "followers restart → stream leader",
                    "l-quorum-returns-T3",
                    "both_followers_started_to_stream_leader_ms",
                    TimingTrials::regainQuorum),
            quorumMeasurement(
                    "l-meta",
                    "followers restart → meta leader",
                    "l-quorum-returns-T3",
                    "to_meta_leader_ms",
                    TimingTrials::regainMetaQuorum));

    private static Trial asTrial(SingleTrial trial) {
        return fixture -> new long[] {trial.time(fixture)};
    }

    private static TimingMeasurement timeToLeaderAdvisory(
            String name, String title, int servers, String file, SingleTrial trial) {
        SampleSource real = new SampleSource(List.of(file), ADVISORY_COLUMN, "");
        return new TimingMeasurement(name, title, servers, MachineLoad.ANY, 1, real, asTrial(trial), note(name));
    }

    private TimingMeasurement withLoad(MachineLoad newLoad) {
        return new TimingMeasurement(name, title, servers, newLoad, seedDivisor, real, trial, note);
    }

    /** Creates a peer-remove measurement. Only the rows of {@code files} with the same message count are used. */
    private static TimingMeasurement peerRemove(String name, int messages, int seedDivisor, String... files) {
        return new TimingMeasurement(
                name,
                "peer-remove, " + messages + " msgs → caught up",
                5,
                MachineLoad.ANY,
                seedDivisor,
                new SampleSource(List.of(files), "replacement_current_ms", String.valueOf(messages)),
                asTrial(fixture -> TimingTrials.peerRemove(fixture, messages)),
                note(name));
    }

    private static TimingMeasurement followerRestart(String name, int perSecond, String... files) {
        return new TimingMeasurement(
                name,
                "restart 10000 behind" + (perSecond > 0 ? " at " + perSecond + "/s" : "") + " → caught up",
                3,
                MachineLoad.ANY,
                50,
                new SampleSource(List.of(files), "current_ms", "10000"),
                fixture -> TimingTrials.restartLaggingFollowers(fixture, RESTARTS, 10_000, perSecond),
                note(name));
    }

    private static TimingMeasurement quorumMeasurement(
            String name, String title, String file, String column, SingleTrial trial) {
        return new TimingMeasurement(
                name,
                title,
                3,
                MachineLoad.ANY,
                1,
                new SampleSource(List.of(file), column, ""),
                asTrial(trial),
                note(name));
    }

    private static String note(String name) {
        return NOTES.getOrDefault(name, "");
    }

    /** Returns the number of runs for the requested number of seeds; at least 1. */
    public int runCount(int seeds) {
        return Math.max(1, seeds / seedDivisor);
    }

    /** Runs the trial with a seed and returns the times in ms. Every seed yields the same number of times. */
    public double[] times(long seed) {
        return LongStream.of(trial.times(TimingFixture.of(servers, load, seed)))
                .mapToDouble(TimingFixture::toMillis)
                .toArray();
    }

    Quantiles realSamples() {
        return RealSamples.read(real.files(), real.column(), real.rowKey());
    }

    /** Compares simulated times in ms with the real samples. */
    public TimingComparison compare(double[] times) {
        return new TimingComparison(this, new Quantiles(times), realSamples());
    }
}
