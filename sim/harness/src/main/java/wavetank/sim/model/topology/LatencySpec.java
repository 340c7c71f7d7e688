package wavetank.sim.model.topology;

import java.util.List;
import java.util.stream.Collectors;
import wavetank.sim.model.text.DurationFormat;

/** A latency distribution in virtual µs. */
public sealed interface LatencySpec {
    /** Returns the distribution in scenario syntax. */
    String text();

    record Fixed(long micros) implements LatencySpec {
        @Override
        public String text() {
            return DurationFormat.format(micros);
        }
    }

    record Uniform(long min, long max) implements LatencySpec {
        @Override
        public String text() {
            return DurationFormat.format(min) + ".." + DurationFormat.format(max);
        }
    }

    /** A normal distribution, clamped at 0. */
    record Normal(long mean, long deviation) implements LatencySpec {
        @Override
        public String text() {
            return formatDistribution("normal", mean, deviation);
        }
    }

    /** {@code min} plus an exponentially distributed delay. {@code mean} is the mean of the sum. */
    record Exponential(long min, long mean) implements LatencySpec {
        @Override
        public String text() {
            return formatDistribution("exp", min, mean);
        }
    }

    record Lognormal(long median, long p99) implements LatencySpec {
        @Override
        public String text() {
            return formatDistribution("lognormal", median, p99);
        }
    }

    /** The 0th, 10th, … 100th percentiles in ascending order, with linear interpolation between them. */
    record Quantiles(List<Long> micros) implements LatencySpec {
        public Quantiles {
            micros = List.copyOf(micros);
        }

        @Override
        public String text() {
            return micros.stream().map(DurationFormat::format).collect(Collectors.joining(", ", "[", "]"));
        }
    }

    private static String formatDistribution(String name, long a, long b) {
        return name + "(" + DurationFormat.format(a) + ", " + DurationFormat.format(b) + ")";
    }
}
