package wavetank.sim.model;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import wavetank.sim.model.FaultOptions.CrashPoint;
import wavetank.sim.model.FaultOptions.Direction;
import wavetank.sim.model.FaultOptions.DiskOperation;
import wavetank.sim.model.FaultOptions.FileKind;
import wavetank.sim.model.FaultOptions.MessageKind;
import wavetank.sim.model.FaultOptions.PartitionMode;
import wavetank.sim.model.FaultOptions.UnsyncedWrites;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.topology.DiskSpec.Budget;
import wavetank.sim.model.topology.LatencySpec;
import wavetank.sim.model.topology.ServerProfile;

/**
 * The action of a timeline entry: a {@link Fault}, a {@link Recovery} or an {@link Operation}. Durations are in virtual
 * µs, sizes in bytes.
 */
public sealed interface Action {
    /** Returns the action's key in scenario files, such as {@code power off}. */
    String kind();

    /** Returns the action's target in scenario syntax, or an empty string if it has none. */
    String targetText();

    /** Returns the kind followed by the target, such as {@code kill leader of ORDERS}. */
    default String text() {
        return targetText().isEmpty() ? kind() : kind() + " " + targetText();
    }

    /**
     * An action that targets servers. The entry's {@code as} key can assign a label to the selected servers for use in
     * later entries.
     */
    sealed interface ServerAction extends Action {
        ServerSelector target();

        @Override
        default String targetText() {
            return target().text();
        }
    }

    /** An action that injects a fault. Each injected fault is assigned an id: F1, F2 and so on. */
    sealed interface Fault extends Action {
        /** Returns whether the entry's {@code for} key can revert the fault. */
        default boolean isReversible() {
            return true;
        }

        /**
         * Returns the duration (µs) that applies without a {@code for} key, or empty if the fault lasts until it is
         * reverted.
         */
        default OptionalLong defaultDurationMicros() {
            return OptionalLong.empty();
        }
    }

    /** An action that reverts a fault or adds a server. */
    sealed interface Recovery extends Action {}

    /** An operator or client action. */
    sealed interface Operation extends Action
            permits ClientAction,
                    SetBudget,
                    Run,
                    Show,
                    Api,
                    Explain,
                    AddWorkload,
                    StartWorkload,
                    StopWorkload,
                    Settle,
                    Mark,
                    Wait {}

    // Network faults

    record Partition(PartitionLayout layout, Direction direction, PartitionMode mode) implements Fault {
        @Override
        public String kind() {
            return "partition";
        }

        @Override
        public String targetText() {
            return layout.text();
        }
    }

    /** Disconnects servers from all other servers and, unless {@code keepClients} is set, from clients. */
    record Isolate(ServerSelector target, Direction direction, PartitionMode mode, boolean keepClients)
            implements Fault, ServerAction {
        @Override
        public String kind() {
            return "isolate";
        }
    }

    record CutGateway(String from, String to, Direction direction) implements Fault {
        @Override
        public String kind() {
            return "cut gateway";
        }

        @Override
        public String targetText() {
            return from + " " + to;
        }
    }

    /** Degrades links. {@code bandwidth} is in bytes per second, and {@code loss} is a probability from 0 to 1. */
    record SlowLinks(LinkSelector links, Optional<LatencySpec> latency, OptionalLong bandwidth, OptionalDouble loss)
            implements Fault {
        @Override
        public String kind() {
            return "slow";
        }

        @Override
        public String targetText() {
            return links.text();
        }
    }

    /** Delays all traffic on the servers' network links until the fault is reverted (FoundationDB's "clogging"). */
    record Clog(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "clog";
        }

        @Override
        public OptionalLong defaultDurationMicros() {
            return OptionalLong.of(5_000_000);
        }
    }

    /**
     * Stalls each server's links at a random time within {@code overMicros}, then releases them at a random time within
     * a second period of the same length (FoundationDB's "swizzle-clogging").
     */
    record Swizzle(ServerSelector target, long overMicros) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "swizzle";
        }

        @Override
        public OptionalLong defaultDurationMicros() {
            return OptionalLong.of(2 * overMicros);
        }

        @Override
        public boolean isReversible() {
            return false;
        }
    }

    record Drop(List<MessageKind> messages, ServerSelector from, ServerSelector to, double probability)
            implements Fault {
        public Drop {
            messages = List.copyOf(messages);
        }

        @Override
        public String kind() {
            return "drop";
        }

        @Override
        public String targetText() {
            return String.join(" ", messages.stream().map(MessageKind::keyword).toList());
        }
    }

    record Heal(HealTarget target) implements Recovery {
        @Override
        public String kind() {
            return "heal";
        }

        @Override
        public String targetText() {
            return target.text();
        }
    }

    // Process and clock faults

    /** The n-th occurrence of a crash point, which lies between two disk operations of one simulation step. */
    record CrashTrigger(CrashPoint point, int occurrence) {
        /** Formats the trigger as a suffix for the action's target text, such as {@code after wal append}. */
        private static String text(Optional<CrashTrigger> crashTrigger) {
            return crashTrigger
                    .map(c -> " " + c.point.keyword() + (c.occurrence > 1 ? ", occurrence " + c.occurrence : ""))
                    .orElse("");
        }
    }

    record Kill(ServerSelector target, Optional<CrashTrigger> crashTrigger) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "kill";
        }

        @Override
        public String targetText() {
            return target.text() + CrashTrigger.text(crashTrigger);
        }
    }

    /** Powers off each server at a random time within {@code withinMicros}, or all at once if that is 0. */
    record PowerOff(
            ServerSelector target, long withinMicros, UnsyncedWrites unsynced, Optional<CrashTrigger> crashTrigger)
            implements Fault, ServerAction {
        @Override
        public String kind() {
            return "power off";
        }

        @Override
        public String targetText() {
            return target.text() + CrashTrigger.text(crashTrigger);
        }
    }

    record Stop(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "stop";
        }
    }

    /** Starts stopped servers. {@code recoveryMicros} is added to the modeled JetStream recovery time. */
    record Start(ServerSelector target, long recoveryMicros) implements Recovery, ServerAction {
        @Override
        public String kind() {
            return "start";
        }
    }

    record Restart(ServerSelector target, long downMicros, long recoveryMicros) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "restart";
        }

        @Override
        public boolean isReversible() {
            return false;
        }
    }

    record Pause(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "pause";
        }
    }

    record Resume(ServerSelector target) implements Recovery, ServerAction {
        @Override
        public String kind() {
            return "resume";
        }
    }

    record LameDuck(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "lame duck";
        }
    }

    /** Deletes the servers' store, or only the meta group's directory if {@code metaOnly} is set. */
    record Wipe(ServerSelector target, boolean metaOnly) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "wipe";
        }

        @Override
        public String targetText() {
            return target.text() + (metaOnly ? " only meta" : "");
        }

        @Override
        public boolean isReversible() {
            return false;
        }
    }

    /** Makes the servers store and acknowledge meta group entries without applying them. */
    record PauseApplies(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "pause applies";
        }
    }

    /** Makes the servers observers, which never campaign in the meta group. */
    record EnterObserverMode(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "observe";
        }
    }

    record Upgrade(ServerSelector target, ServerProfile to) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "upgrade";
        }

        @Override
        public String targetText() {
            return target.text() + " to " + to.keyword();
        }

        @Override
        public boolean isReversible() {
            return false;
        }
    }

    /** Adds a server. {@code cluster} may be empty if the topology has only one cluster. */
    record AddServer(String name, Optional<String> cluster, List<String> tags) implements Recovery {
        public AddServer {
            tags = List.copyOf(tags);
        }

        @Override
        public String kind() {
            return "add server";
        }

        @Override
        public String targetText() {
            return name;
        }
    }

    /** A clock offset that oscillates by the amplitude once per period. */
    record ClockOscillation(long amplitudeMicros, long periodMicros) {}

    /** Distorts the servers' wall clocks. Timers are not affected. */
    record Clock(
            ServerSelector target,
            OptionalLong skewMicros,
            OptionalDouble driftPpm,
            OptionalLong jumpMicros,
            Optional<ClockOscillation> strobe)
            implements Fault, ServerAction {
        @Override
        public String kind() {
            return "clock";
        }
    }

    /** Multiplies the time that the servers take to process a request. */
    record Overload(ServerSelector target, double factor) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "overload";
        }
    }

    // Disk faults

    /** A fault that affects one kind of file. It is irreversible unless the subtype says otherwise. */
    sealed interface DiskFault extends Fault, ServerAction {
        FileKind file();

        @Override
        default boolean isReversible() {
            return false;
        }

        @Override
        default String targetText() {
            return file().keyword() + " of " + target().text();
        }
    }

    /** Flips bits in files. {@code record} is the 1-based record number for {@link FaultOptions.FileRegion#RECORD}. */
    record FlipBits(ServerSelector target, FileKind file, int bits, FaultOptions.FileRegion region, OptionalLong record)
            implements DiskFault {
        @Override
        public String kind() {
            return "flip bits";
        }
    }

    /** Truncates files by {@code bytes} or, if that is empty, by a Zipf-distributed amount. */
    record Truncate(ServerSelector target, FileKind file, OptionalLong bytes) implements DiskFault {
        @Override
        public String kind() {
            return "truncate";
        }
    }

    /** Leaves the last record of each file partially written. */
    record TearTail(ServerSelector target, FileKind file) implements DiskFault {
        @Override
        public String kind() {
            return "tear tail";
        }
    }

    /** Reverts each chunk of a file to older contents, with the given probability (0 to 1). */
    record StaleChunks(ServerSelector target, FileKind file, long chunkBytes, double probability) implements DiskFault {
        @Override
        public String kind() {
            return "stale chunks";
        }
    }

    /** Makes the given number of writes go to the wrong file offset (misdirected writes). */
    record MisdirectWrites(ServerSelector target, FileKind file, int writes) implements DiskFault {
        @Override
        public String kind() {
            return "misdirect";
        }
    }

    /** Makes the given number of fsyncs succeed without persisting anything. */
    record LoseFsync(ServerSelector target, FileKind file, int count) implements DiskFault {
        @Override
        public String kind() {
            return "lose fsync";
        }
    }

    record IoError(ServerSelector target, FileKind file, DiskOperation operation, int count) implements DiskFault {
        @Override
        public String kind() {
            return "io error";
        }

        /** Returns true: reverting repairs the disk and restarts whatever failed. */
        @Override
        public boolean isReversible() {
            return true;
        }
    }

    record FillDisk(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "fill disk";
        }
    }

    /** Slows the disk by a factor, or sets its latency. */
    record SlowDisk(ServerSelector target, double factor, Optional<LatencySpec> latency)
            implements Fault, ServerAction {
        @Override
        public String kind() {
            return "slow disk";
        }
    }

    /**
     * Sets the disk fault budget, which limits the damage that disk faults may cause, for the rest of the run; see
     * {@link Budget}.
     */
    record SetBudget(Budget budget) implements Operation {
        @Override
        public String kind() {
            return "budget";
        }

        @Override
        public String targetText() {
            return budget.keyword();
        }
    }

    // Operator and client actions

    /** Requests that a group's leader step down, without waiting for the result. */
    record StepDown(GroupRef group) implements Fault {
        @Override
        public String kind() {
            return "step-down";
        }

        @Override
        public String targetText() {
            return group.text();
        }

        @Override
        public boolean isReversible() {
            return false;
        }
    }

    /** Runs a command, which must succeed unless the entry expects it to fail. */
    record Run(NatsCommandLine command) implements Operation {
        @Override
        public String kind() {
            return "run";
        }

        @Override
        public String targetText() {
            return command.text();
        }

        @Override
        public String text() {
            return command.text();
        }
    }

    /** Runs a command and prints its output, ignoring its exit status. */
    record Show(NatsCommandLine command) implements Operation {
        @Override
        public String kind() {
            return "show";
        }

        @Override
        public String targetText() {
            return command.text();
        }

        @Override
        public String text() {
            return command.text();
        }
    }

    /**
     * Sends a raw API request.
     *
     * @param body JSON, or empty
     * @param user the user to connect as; empty for the scenario's default user
     */
    record Api(TextTemplate requestSubject, TextTemplate body, Optional<String> user) implements Operation {
        @Override
        public String kind() {
            return "api";
        }

        @Override
        public String targetText() {
            return requestSubject.text();
        }
    }

    /** Runs an {@code explain} query, such as {@code placement ORDERS}. */
    record Explain(TextTemplate line, List<TextTemplate> arguments) implements Operation {
        public Explain {
            arguments = List.copyOf(arguments);
        }

        @Override
        public String kind() {
            return "explain";
        }

        @Override
        public String targetText() {
            return line.text();
        }
    }

    /** Defines a workload and starts it. Its start and end times count from this action. */
    record AddWorkload(WorkloadSpec workload) implements Operation {
        @Override
        public String kind() {
            return "add workload";
        }

        @Override
        public String targetText() {
            return workload.name();
        }
    }

    /**
     * Stops the workloads, reverts all faults and waits until the cluster has converged. Unlike the settle phase at the
     * end of a run, it does not check progress, so it adds no message to any stream.
     */
    record Settle() implements Operation {
        @Override
        public String kind() {
            return "settle";
        }

        @Override
        public String targetText() {
            return "";
        }
    }

    /** Starts the named workload, or all workloads if {@code name} is empty. */
    record StartWorkload(Optional<String> name) implements Operation {
        @Override
        public String kind() {
            return "start workload";
        }

        @Override
        public String targetText() {
            return name.orElse("all");
        }
    }

    /** Stops the named workload, or all workloads if {@code name} is empty. */
    record StopWorkload(Optional<String> name) implements Operation {
        @Override
        public String kind() {
            return "stop workload";
        }

        @Override
        public String targetText() {
            return name.orElse("all");
        }
    }

    /** Prints a line in the run's output. */
    record Mark(String label) implements Operation {
        @Override
        public String kind() {
            return "mark";
        }

        @Override
        public String targetText() {
            return label;
        }
    }

    record Wait(long micros) implements Operation {
        @Override
        public String kind() {
            return "wait";
        }

        @Override
        public String targetText() {
            return DurationFormat.format(micros);
        }
    }
}
