package wavetank.sim.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JsonGenerator;
import wavetank.sim.cli.output.JsonLine;
import wavetank.sim.cli.support.CliConsole;
import wavetank.sim.cli.support.ExitCodes;
import wavetank.sim.cli.support.UsageException;
import wavetank.sim.conformance.ComparisonTable;
import wavetank.sim.conformance.Quantiles;
import wavetank.sim.conformance.TimingComparison;
import wavetank.sim.conformance.TimingMeasurement;
import wavetank.sim.model.text.SpellingSuggester;

/** The {@code conformance} command, which compares simulated timings with those of a real cluster. */
@Command(
        description = "Compare simulated timings with those of a real cluster.",
        sortOptions = false,
        footer = {
            "",
            "The reference timings were measured with nats-server v2.14.5 on loopback. A measurement passes if"
                    + " its median is within 10%% and its 95th percentile within 25%% of the reference. The exit"
                    + " status is 1 if any measurement fails.",
            "",
            "The output lists each name with its description. For example, a-T3 is experiment 'a' (killing a stream leader) on"
                    + " three servers.",
            "",
            "The load column shows how busy the reference machine was during a disk-bound measurement. The simulation"
                    + " uses the fsync latency that was measured at that load."
        })
public final class ConformanceCommand implements Callable<Integer> {
    private final CliConsole console;

    @Parameters(
            paramLabel = "NAME",
            arity = "0..*",
            description = "Measurements to run, by name (a-T3) or by experiment (a). Default: all.")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--seeds",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Run each measurement with seeds 1 to N (default: 1000). Slow measurements use fewer.")
    private int seeds;

    @Option(names = "--json", description = "Print one JSON object per measurement.")
    private boolean json;

    public ConformanceCommand(CliConsole console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (seeds < 1) {
            throw new UsageException("--seeds must be at least 1");
        }
        List<TimingMeasurement> selected = selectedMeasurements();
        int status = ExitCodes.OK;
        if (!json) {
            console.out().accept(ComparisonTable.header());
        }
        for (TimingMeasurement measurement : selected) {
            TimingComparison comparison = measurement.compare(collectTimings(measurement));
            console.out().accept(json ? formatJson(comparison) : ComparisonTable.row(comparison));
            status = comparison.isWithinTolerance() ? status : ExitCodes.FAILED;
        }
        return status;
    }

    /**
     * Runs a measurement once per seed, in parallel, and returns the timings in ms. The runs are independent and the
     * results stay in seed order, so the output is deterministic.
     */
    private double[] collectTimings(TimingMeasurement measurement) {
        return LongStream.rangeClosed(1, measurement.runCount(seeds))
                .parallel()
                .mapToObj(measurement::times)
                .flatMapToDouble(DoubleStream::of)
                .toArray();
    }

    private List<TimingMeasurement> selectedMeasurements() {
        List<String> measurementNames =
                TimingMeasurement.ALL.stream().map(TimingMeasurement::name).toList();
        for (String name : names) {
            if (TimingMeasurement.ALL.stream().noneMatch(measurement -> matches(measurement, name))) {
                throw new UsageException(
                        "unknown measurement '" + name + "'" + SpellingSuggester.didYouMean(name, measurementNames)
                                + "; expected one of " + String.join(", ", measurementNames));
            }
        }
        return TimingMeasurement.ALL.stream()
                .filter(measurement -> names.isEmpty() || names.stream().anyMatch(name -> matches(measurement, name)))
                .toList();
    }

    private static boolean matches(TimingMeasurement measurement, String name) {
        return measurement.name().equals(name) || measurement.name().startsWith(name + "-");
    }

    private static String formatJson(TimingComparison comparison) {
        return JsonLine.format(out -> {
            out.writeStringProperty("type", "conformance");
            out.writeStringProperty("name", comparison.measurement().name());
            out.writeStringProperty("title", comparison.measurement().title());
            out.writeStringProperty("machine", comparison.measurement().load().label());
            out.writeStringProperty("unit", "ms");
            writeQuantiles(out, "wavetank", comparison.simulated());
            writeQuantiles(out, "real", comparison.real());
            out.writeNumberProperty("median_ratio", comparison.medianRatio());
            out.writeNumberProperty("p95_ratio", comparison.p95Ratio());
            out.writeBooleanProperty("ok", comparison.isWithinTolerance());
            out.writeStringProperty("note", comparison.measurement().note());
        });
    }

    private static void writeQuantiles(JsonGenerator out, String name, Quantiles quantiles) {
        out.writeObjectPropertyStart(name);
        out.writeNumberProperty("n", quantiles.count());
        out.writeNumberProperty("min", quantiles.min());
        out.writeNumberProperty("p25", quantiles.quantile(0.25));
        out.writeNumberProperty("median", quantiles.median());
        out.writeNumberProperty("p75", quantiles.quantile(0.75));
        out.writeNumberProperty("p95", quantiles.quantile(0.95));
        out.writeNumberProperty("max", quantiles.max());
        out.writeEndObject();
    }
}
