package wavetank.sim.model.writer;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import wavetank.core.kernel.Micros;
import wavetank.sim.model.Rate;
import wavetank.sim.model.WorkloadSpec;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.SizeFormat;

/** Formats workloads. */
final class WorkloadWriter {
    /** A unit of a rate and its length in µs. */
    private record RateUnit(String symbol, long micros) {}

    private static final List<RateUnit> RATE_UNITS = List.of(
            new RateUnit("s", Micros.SECOND),
            new RateUnit("m", Micros.MINUTE),
            new RateUnit("h", Micros.HOUR),
            new RateUnit("ms", Micros.MILLISECOND));

    private static final int MAX_RATE_DECIMALS = 3;

    private WorkloadWriter() {}

    /** Formats the {@code workload:} section, without the names that the parser would generate anyway. */
    static String formatSection(List<WorkloadSpec> workloads, String defaultAccount) {
        StringBuilder text = new StringBuilder(workloads.isEmpty() ? "" : "workload:\n");
        Set<String> earlierNames = new TreeSet<>();
        for (WorkloadSpec workload : workloads) {
            String generatedName = type(workload);
            for (int suffix = 2; earlierNames.contains(generatedName); suffix++) {
                generatedName = type(workload) + " " + suffix;
            }
            earlierNames.add(workload.name());
            YamlMap settings = settings(workload).putAll(common(workload, generatedName, defaultAccount));
            text.append(new YamlMap().map(type(workload), settings).blockListItem());
        }
        return text.toString();
    }

    /** Returns a workload with its name. */
    static YamlMap named(WorkloadSpec workload, String defaultAccount) {
        return common(workload, "", defaultAccount).map(type(workload), settings(workload));
    }

    private static YamlMap common(WorkloadSpec workload, String defaultName, String defaultAccount) {
        return new YamlMap()
                .string("name", workload.name().isEmpty() ? defaultName : workload.name(), defaultName)
                .string("account", workload.common().account(), defaultAccount)
                .duration("from", workload.common().fromMicros(), 0)
                .duration("to time", workload.common().toMicros());
    }

    private static String type(WorkloadSpec workload) {
        if (workload instanceof WorkloadSpec.Publish) {
            return "publish";
        } else if (workload instanceof WorkloadSpec.Consume) {
            return "consume";
        } else if (workload instanceof WorkloadSpec.Get) {
            return "get";
        }
        return workload instanceof WorkloadSpec.Purge ? "purge" : "delete messages";
    }

    /** Returns the settings of a workload. The rate and size are written even if they are the defaults. */
    private static YamlMap settings(WorkloadSpec workload) {
        YamlMap map = new YamlMap();
        if (workload instanceof WorkloadSpec.Publish publish) {
            return map.string("to", publish.subject())
                    .yaml("rate", formatRate(publish.rate()))
                    .yaml("size", SizeFormat.format(publish.sizeBytes()))
                    .integer("publishers", publish.publishers(), 1)
                    .duration("ack timeout", publish.ackTimeoutMicros(), 5 * Micros.SECOND)
                    .integer("retry", publish.maxRetries(), 3);
        } else if (workload instanceof WorkloadSpec.Consume consume) {
            map.string("stream", consume.stream())
                    .string("consumer", consume.consumer())
                    .integer("batch", consume.batch(), 100);
            return consume.ackFraction() == 1 ? map : map.yaml("ack", formatFraction(consume.ackFraction()));
        } else if (workload instanceof WorkloadSpec.Get get) {
            return map.string("stream", get.stream()).yaml("rate", formatRate(get.rate()));
        } else if (workload instanceof WorkloadSpec.Purge purge) {
            return map.string("stream", purge.stream())
                    .duration("every", purge.intervalMicros())
                    .integer("keep", purge.keep(), 1_000);
        }
        WorkloadSpec.DeleteMessages delete = (WorkloadSpec.DeleteMessages) workload;
        return map.string("stream", delete.stream()).yaml("rate", formatRate(delete.rate()));
    }

    private static String formatFraction(double fraction) {
        return fraction == 0
                ? "none"
                : BigDecimal.valueOf(fraction)
                                .movePointRight(2)
                                .stripTrailingZeros()
                                .toPlainString() + "%";
    }

    /** Formats a rate per unit ({@code 2.5/s}) if that is exact, and otherwise per duration ({@code 1/7ms}). */
    private static String formatRate(Rate rate) {
        for (int decimals = 0; decimals <= MAX_RATE_DECIMALS; decimals++) {
            for (RateUnit unit : RATE_UNITS) {
                if (rate.perMicros()
                        == BigDecimal.valueOf(unit.micros())
                                .movePointRight(decimals)
                                .longValueExact()) {
                    return BigDecimal.valueOf(rate.events(), decimals)
                                    .stripTrailingZeros()
                                    .toPlainString() + "/" + unit.symbol();
                }
            }
        }
        return rate.events() + "/" + DurationFormat.formatCompact(rate.perMicros());
    }
}
