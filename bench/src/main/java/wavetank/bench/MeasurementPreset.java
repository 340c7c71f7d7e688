package wavetank.bench;

import java.util.List;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** How long it is measured. */
enum MeasurementPreset {
    QUICK(5) {
        @Override
        void configure(ChainedOptionsBuilder options) {
            setIterations(options, 3, TimeValue.milliseconds(500), 3);
        }
    },
    /** As the benchmarks say. */
    DEFAULT(21) {
        @Override
        void configure(ChainedOptionsBuilder options) {
            // nothing to change
        }
    },
    /** On a machine that others use, compiling takes long and would be taken for the benchmark's own time. */
    BUSY(21) {
        @Override
        void configure(ChainedOptionsBuilder options) {
            setIterations(options, 20, TimeValue.seconds(1), 9);
        }
    };

    private final int startupRuns;

    MeasurementPreset(int startupRuns) {
        this.startupRuns = startupRuns;
    }

    /** The one that {@code -quick} or {@code -busy} asks for; that word is taken out. */
    static MeasurementPreset extractFrom(List<String> args) {
        if (args.remove("-quick")) {
            return QUICK;
        }
        return args.remove("-busy") ? BUSY : DEFAULT;
    }

    /** How often a process is started. */
    int startupRuns() {
        return startupRuns;
    }

    abstract void configure(ChainedOptionsBuilder options);

    static void setIterations(ChainedOptionsBuilder options, int warmups, TimeValue time, int measurements) {
        options.forks(1)
                .warmupIterations(warmups)
                .warmupTime(time)
                .measurementIterations(measurements)
                .measurementTime(time);
    }
}
