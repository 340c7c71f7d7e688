package wavetank.bench;

import java.util.List;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/** Presets for the number and length of JMH iterations. */
enum MeasurementPreset {
    QUICK(5) {
        @Override
        void configure(ChainedOptionsBuilder options) {
            setIterations(options, 3, TimeValue.milliseconds(500), 3);
        }
    },
    /** Uses the settings in the benchmark annotations. */
    DEFAULT(21) {
        @Override
        void configure(ChainedOptionsBuilder options) {
            // Keep the annotated settings.
        }
    },
    /** Uses a longer warm-up for shared machines, where slow JIT compilation would distort the results. */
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

    /** Returns the preset selected by {@code -quick} or {@code -busy}, and removes that flag from the list. */
    static MeasurementPreset extractFrom(List<String> args) {
        if (args.remove("-quick")) {
            return QUICK;
        }
        return args.remove("-busy") ? BUSY : DEFAULT;
    }

    /** Returns the number of runs for start-up measurements. */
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
