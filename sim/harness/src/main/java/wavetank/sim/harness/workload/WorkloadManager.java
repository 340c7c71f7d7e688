package wavetank.sim.harness.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import wavetank.core.api.ApiRequest;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.model.Rate;
import wavetank.sim.model.WorkloadSpec;

/** Starts and stops the workloads of a scenario and aggregates their counters. */
public final class WorkloadManager {
    private final RunContext context;
    private final List<WorkloadDriver> drivers = new ArrayList<>();
    private final List<PublishWorkload> publishers = new ArrayList<>();
    private final List<ConsumeWorkload> consumers = new ArrayList<>();
    private long ackedSinglePublishes;

    public WorkloadManager(RunContext context) {
        this.context = context;
        for (WorkloadSpec workload : context.scenario().workloads()) {
            drivers.add(createDriver(workload));
        }
    }

    private WorkloadDriver createDriver(WorkloadSpec workload) {
        if (workload instanceof WorkloadSpec.Publish publish) {
            PublishWorkload publisher = new PublishWorkload(context, publish);
            publishers.add(publisher);
            return publisher;
        } else if (workload instanceof WorkloadSpec.Consume consume) {
            ConsumeWorkload consumer = new ConsumeWorkload(context, consume);
            consumers.add(consumer);
            return consumer;
        } else if (workload instanceof WorkloadSpec.Get get) {
            int clientCount = context.cluster().servers().size();
            return new PeriodicWorkload(
                    context, get, get.rate(), clientCount, "reader", new GetMessageOperation(context, get));
        } else if (workload instanceof WorkloadSpec.DeleteMessages delete) {
            return new PeriodicWorkload(
                    context, delete, delete.rate(), 1, "cleaner", new DeleteMessageOperation(context, delete));
        } else if (workload instanceof WorkloadSpec.Purge purge) {
            return new PeriodicWorkload(
                    context, purge, new Rate(1, purge.intervalMicros()), 1, "cleaner", purgeOperation(purge));
        }
        throw new AssertionError(workload);
    }

    private PeriodicWorkload.Operation purgeOperation(WorkloadSpec.Purge purge) {
        ApiRequester api = new ApiRequester(context);
        ApiRequest request = new ApiRequest.StreamPurge(0, "", purge.keep());
        return (client, number) -> api.request(
                client, "$JS.API.STREAM.PURGE." + purge.stream(), RequestWriter.write(request), response -> {});
    }

    /** Schedules the configured start and stop of each workload. Call this at the start of the timeline. */
    public void scheduleAll() {
        drivers.forEach(this::schedule);
    }

    private void schedule(WorkloadDriver driver) {
        long now = context.cluster().now();
        WorkloadSpec.Common common = driver.spec().common();
        context.cluster().loop().at(now + common.fromMicros(), driver::start);
        common.toMicros().ifPresent(to -> context.cluster().loop().at(now + to, driver::stop));
    }

    /** Adds a workload during the run. Its start and end times count from now. */
    public void add(WorkloadSpec workload) {
        WorkloadDriver driver = createDriver(workload);
        drivers.add(driver);
        schedule(driver);
    }

    /** The state and counters of one workload. A counter that does not apply to the type of workload is 0. */
    public record Progress(boolean done, long acknowledged, long failed, long received, long redelivered) {}

    /** Returns the progress of the named workload, which must exist. */
    public Progress progress(String name) {
        WorkloadDriver driver = drivers.stream()
                .filter(candidate -> candidate.spec().name().equals(name))
                .findFirst()
                .orElseThrow();
        if (driver instanceof PublishWorkload publisher) {
            return new Progress(driver.isDone(), publisher.ackedCount(), publisher.errorCount(), 0, 0);
        }
        return driver instanceof ConsumeWorkload consumer
                ? new Progress(driver.isDone(), 0, 0, consumer.receivedCount(), consumer.redeliveredCount())
                : new Progress(driver.isDone(), 0, 0, 0, 0);
    }

    public boolean contains(String name) {
        return drivers.stream().anyMatch(driver -> driver.spec().name().equals(name));
    }

    /** Returns whether no publish of any workload is waiting for its acknowledgment or for a retry. */
    public boolean isIdle() {
        return publishers.stream().allMatch(PublishWorkload::isIdle);
    }

    /** Starts the named workload, or all workloads if {@code name} is empty. */
    public void start(Optional<String> name) {
        drivers.stream().filter(driver -> matches(driver.spec(), name)).forEach(WorkloadDriver::start);
    }

    /** Stops the named workload, or all workloads if {@code name} is empty. */
    public void stop(Optional<String> name) {
        drivers.stream().filter(driver -> matches(driver.spec(), name)).forEach(WorkloadDriver::stop);
    }

    private static boolean matches(WorkloadSpec workload, Optional<String> name) {
        return name.isEmpty() || name.get().equals(workload.name());
    }

    public boolean isDone() {
        return drivers.stream().allMatch(WorkloadDriver::isDone);
    }

    public List<PublishWorkload> publishers() {
        return publishers;
    }

    /** Counts the acknowledgment of a {@code publish} action, which belongs to no workload. */
    public void countSinglePublish() {
        ackedSinglePublishes++;
    }

    /** Returns the number of acknowledged publishes of all workloads and {@code publish} actions. */
    public long ackedCount() {
        return ackedSinglePublishes
                + publishers.stream().mapToLong(PublishWorkload::ackedCount).sum();
    }

    public long errorCount() {
        return publishers.stream().mapToLong(PublishWorkload::errorCount).sum();
    }

    public long redeliveredCount() {
        return consumers.stream().mapToLong(ConsumeWorkload::redeliveredCount).sum();
    }
}
