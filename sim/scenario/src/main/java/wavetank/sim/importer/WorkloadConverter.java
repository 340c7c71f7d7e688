package wavetank.sim.importer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import wavetank.core.kernel.Micros;
import wavetank.sim.importer.CapturedCluster.PublishRate;
import wavetank.sim.model.Rate;
import wavetank.sim.model.StreamSpec;
import wavetank.sim.model.WorkloadSpec;

/**
 * Derives workloads for the busiest streams: publishers at the real rates, and clients for the active pull consumers.
 */
final class WorkloadConverter {
    private record ActiveStream(StreamSpec spec, CapturedCluster.Stream captured, PublishRate publishRate) {}

    private static final int MAX_STREAMS = 10;

    /** Limit on the total publish rate. Above it, even a 30-second scenario is slow to run. */
    private static final double MAX_TOTAL_PER_SECOND = 500;

    /**
     * Streams with a lower publish rate get no workload, because a typical run would publish almost nothing to them.
     */
    private static final double MIN_PER_SECOND = 0.1;

    private static final long ACK_TIMEOUT = 5 * Micros.SECOND;
    private static final int RETRIES = 3;
    private static final int PULL_BATCH_SIZE = 100;

    private final List<ActiveStream> activeStreams = new ArrayList<>();
    private final ImportNotes notes;

    WorkloadConverter(CapturedCluster captured, List<StreamSpec> specs, ImportNotes notes) {
        this.notes = notes;
        for (int i = 0; i < specs.size(); i++) {
            CapturedCluster.Stream stream = captured.streams().get(i);
            StreamSpec spec = specs.get(i);
            boolean isMirrorOrSource =
                    spec.config().mirror() != null || !spec.config().sources().isEmpty();
            boolean isPublishable = !isMirrorOrSource && PreloadPlanner.acceptsPlainPublishes(spec.config());
            stream.publishRate()
                    .filter(publishRate -> publishRate.perSecond() >= MIN_PER_SECOND && isPublishable)
                    .ifPresent(publishRate -> activeStreams.add(new ActiveStream(spec, stream, publishRate)));
        }
        activeStreams.sort(
                Comparator.comparingDouble(active -> -active.publishRate().perSecond()));
    }

    List<WorkloadSpec> workloads() {
        if (activeStreams.isEmpty()) {
            return List.of();
        }
        List<ActiveStream> busiest = activeStreams.subList(0, Math.min(MAX_STREAMS, activeStreams.size()));
        activeStreams.stream()
                .skip(MAX_STREAMS)
                .forEach(active -> notes.add(
                        "workload",
                        "less busy streams that have no publisher",
                        active.spec().name()));
        double totalPerSecond = busiest.stream()
                .mapToDouble(active -> active.publishRate().perSecond())
                .sum();
        double scale = Math.min(1, MAX_TOTAL_PER_SECOND / totalPerSecond);
        addNotes(busiest, scale);
        List<WorkloadSpec> workloads = new ArrayList<>();
        busiest.forEach(
                active -> workloads.add(publish(active, active.publishRate().perSecond() * scale)));
        busiest.forEach(active -> addConsumers(active, workloads));
        return workloads;
    }

    private void addNotes(List<ActiveStream> busiest, double scale) {
        busiest.forEach(active -> notes.add(
                "workload",
                active.publishRate().measured()
                        ? "rates measured between the captures"
                        : "rates averaged over the stream's lifetime",
                active.spec().name()));
        if (scale < 1) {
            notes.add("workload", "all rates are divided by " + Math.round(1 / scale) + " to keep runs short");
        }
        notes.add("workload", "consumers acknowledge immediately");
    }

    private static WorkloadSpec publish(ActiveStream active, double perSecond) {
        return new WorkloadSpec.Publish(
                commonSettings(active),
                PreloadPlanner.publishSubject(active.spec().config()),
                rate(perSecond),
                PreloadPlanner.meanPayloadBytes(active.captured(), active.spec().config()),
                1,
                ACK_TIMEOUT,
                RETRIES);
    }

    /** Rounds to whole messages per second, or to tenths below 10 per second. */
    private static Rate rate(double perSecond) {
        return perSecond >= 10
                ? Rate.perSecond(Math.round(perSecond))
                : new Rate(Math.max(1, Math.round(perSecond * 10)), 10 * Micros.SECOND);
    }

    private static void addConsumers(ActiveStream active, List<WorkloadSpec> workloads) {
        for (CapturedCluster.Consumer consumer : active.captured().consumers()) {
            boolean isImported = active.spec().consumers().stream()
                    .anyMatch(spec -> spec.name().equals(consumer.config().name()));
            if (isImported && consumer.active() && consumer.config().isPull()) {
                workloads.add(new WorkloadSpec.Consume(
                        commonSettings(active),
                        active.spec().name(),
                        consumer.config().name(),
                        PULL_BATCH_SIZE,
                        1));
            }
        }
    }

    private static WorkloadSpec.Common commonSettings(ActiveStream active) {
        return new WorkloadSpec.Common("", active.spec().account(), 0, OptionalLong.empty());
    }
}
