package wavetank.sim.scenario.topology;

import java.util.List;
import java.util.stream.Collectors;
import wavetank.sim.scenario.text.DurationFormat;

/** How long something takes: a distribution over virtual µs. */
public sealed interface LatencySpec {
    /** As a file says it. */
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

    /** Cut at 0. */
    record Normal(long mean, long deviation) implements LatencySpec {
        @Override
        public String text() {
            return formatCall("normal", mean, deviation);
        }
    }

    /** {@code min} plus an exponential part; {@code mean} is that of the whole. */
    record Exponential(long min, long mean) implements LatencySpec {
        @Override
        public String text() {
            return formatCall("exp", min, mean);
        }
    }

    record Lognormal(long median, long p99) implements LatencySpec {
        @Override
        public String text() {
            return formatCall("lognormal", median, p99);
        }
    }

    /** The quantiles 0, 10, … 100 %, ascending, linear between. */
    record Quantiles(List<Long> micros) implements LatencySpec {
        public Quantiles {
            micros = List.copyOf(micros);
        }

        @Override
        public String text() {
            return micros.stream().map(DurationFormat::format).collect(Collectors.joining(", ", "[", "]"));
        }
    }

    private static String formatCall(String name, long a, long b) {
        return name + "(" + DurationFormat.format(a) + ", " + DurationFormat.format(b) + ")";
    }
}
