package wavetank.sim.scenario;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import wavetank.sim.scenario.FaultOptions.CrashPoint;
import wavetank.sim.scenario.FaultOptions.Direction;
import wavetank.sim.scenario.FaultOptions.DiskOperation;
import wavetank.sim.scenario.FaultOptions.FileKind;
import wavetank.sim.scenario.FaultOptions.MessageKind;
import wavetank.sim.scenario.FaultOptions.PartitionMode;
import wavetank.sim.scenario.FaultOptions.UnsyncedWrites;
import wavetank.sim.scenario.text.DurationFormat;
import wavetank.sim.scenario.topology.DiskSpec.Budget;
import wavetank.sim.scenario.topology.LatencySpec;
import wavetank.sim.scenario.topology.ServerProfile;

/** What an entry does: a {@link Fault}, a {@link Recovery} or an {@link Operation}. Times in virtual µs, sizes in bytes. */
public sealed interface Action {
    /** Its word in files, such as {@code power off}. */
    String kind();

    /** What it is done to, as a file says it; empty when the kind says it all. */
    String subject();

    /** Kind and subject: {@code kill leader of ORDERS}. */
    default String text() {
        return subject().isEmpty() ? kind() : kind() + " " + subject();
    }

    /** An action that chooses servers, so that {@code as} can name them. */
    sealed interface ServerAction extends Action {
        ServerSelector target();

        @Override
        default String subject() {
            return target().text();
        }
    }

    /** Does damage; gets a fault id. */
    sealed interface Fault extends Action {
        /** Whether {@code for} can undo it. */
        default boolean isReversible() {
            return true;
        }

        /** How long it lasts if the entry does not say {@code for}, µs; empty: until somebody undoes it. */
        default OptionalLong defaultDurationMicros() {
            return OptionalLong.empty();
        }
    }

    /** Undoes damage or adds to the cluster. */
    sealed interface Recovery extends Action {}

    /** What operators and clients do. */
    sealed interface Operation extends Action {}

    // Network

    record Partition(PartitionLayout layout, Direction direction, PartitionMode mode) implements Fault {
        @Override
        public String kind() {
            return "partition";
        }

        @Override
        public String subject() {
            return layout.text();
        }
    }

    /** From everybody; from clients too unless {@code keepClients}. */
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
        public String subject() {
            return from + " " + to;
        }
    }

    record Slow(LinkSelector links, Optional<LatencySpec> latency, OptionalLong bandwidth, OptionalDouble loss)
            implements Fault {
        @Override
        public String kind() {
            return "slow";
        }

        @Override
        public String subject() {
            return links.text();
        }
    }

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

    /** They clog one by one within {@code overMicros}, and are free again one by one within as much. */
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
        public String subject() {
            return String.join(" ", messages.stream().map(MessageKind::keyword).toList());
        }
    }

    record Heal(HealTarget target) implements Recovery {
        @Override
        public String kind() {
            return "heal";
        }

        @Override
        public String subject() {
            return target.text();
        }
    }

    // Process and clock

    /** The instant between two storage effects of one step, the n-th time it comes. */
    record CrashTrigger(CrashPoint point, int occurrence) {
        /** As it stands behind what is done: {@code after wal append}. */
        private static String text(Optional<CrashTrigger> during) {
            return during.map(c -> " " + c.point.keyword() + (c.occurrence > 1 ? ", occurrence " + c.occurrence : ""))
                    .orElse("");
        }
    }

    record Kill(ServerSelector target, Optional<CrashTrigger> during) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "kill";
        }

        @Override
        public String subject() {
            return target.text() + CrashTrigger.text(during);
        }
    }

    /** Servers go off one after the other, {@code withinMicros} in all. */
    record PowerOff(ServerSelector target, long withinMicros, UnsyncedWrites unsynced, Optional<CrashTrigger> during)
            implements Fault, ServerAction {
        @Override
        public String kind() {
            return "power off";
        }

        @Override
        public String subject() {
            return target.text() + CrashTrigger.text(during);
        }
    }

    record Stop(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "stop";
        }
    }

    /** {@code recoveryMicros}: time that JetStream takes beyond the model's. */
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

    /** {@code metaOnly}: the meta group's directory alone. */
    record Wipe(ServerSelector target, boolean metaOnly) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "wipe";
        }

        @Override
        public String subject() {
            return target.text() + (metaOnly ? " only meta" : "");
        }

        @Override
        public boolean isReversible() {
            return false;
        }
    }

    /** What the meta group decides is stored and acknowledged, but not carried out. */
    record PauseApplies(ServerSelector target) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "pause applies";
        }
    }

    /** They never stand for the leadership of the meta group. */
    record Observe(ServerSelector target) implements Fault, ServerAction {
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
        public String subject() {
            return target.text() + " to " + to.keyword();
        }

        @Override
        public boolean isReversible() {
            return false;
        }
    }

    /** {@code cluster} absent: the only one. */
    record AddServer(String name, Optional<String> cluster, List<String> tags) implements Recovery {
        public AddServer {
            tags = List.copyOf(tags);
        }

        @Override
        public String kind() {
            return "add server";
        }

        @Override
        public String subject() {
            return name;
        }
    }

    /** A clock that swings by {@code amplitude} and back within each period. */
    record Strobe(long amplitudeMicros, long periodMicros) {}

    /** Wall clock only, but {@code driftPpm} acts on timers too. */
    record Clock(
            ServerSelector target,
            OptionalLong skewMicros,
            OptionalDouble driftPpm,
            OptionalLong jumpMicros,
            Optional<Strobe> strobe)
            implements Fault, ServerAction {
        @Override
        public String kind() {
            return "clock";
        }
    }

    record Overload(ServerSelector target, double factor) implements Fault, ServerAction {
        @Override
        public String kind() {
            return "overload";
        }
    }

    // Disk

    /** Damage to a kind of file; not undoable. */
    sealed interface DiskFault extends Fault, ServerAction {
        FileKind file();

        @Override
        default boolean isReversible() {
            return false;
        }

        @Override
        default String subject() {
            return file().keyword() + " of " + target().text();
        }
    }

    /** {@code record}: which one, from 1, for {@link FaultOptions.FileRegion#RECORD}. */
    record FlipBits(ServerSelector target, FileKind file, int bits, FaultOptions.FileRegion region, OptionalLong record)
            implements DiskFault {
        @Override
        public String kind() {
            return "flip bits";
        }
    }

    /** {@code bytes} absent: a Zipf-distributed part of the file. */
    record Truncate(ServerSelector target, FileKind file, OptionalLong bytes) implements DiskFault {
        @Override
        public String kind() {
            return "truncate";
        }
    }

    record TearTail(ServerSelector target, FileKind file) implements DiskFault {
        @Override
        public String kind() {
            return "tear tail";
        }
    }

    record StaleChunks(ServerSelector target, FileKind file, long chunkBytes, double probability) implements DiskFault {
        @Override
        public String kind() {
            return "stale chunks";
        }
    }

    record Misdirect(ServerSelector target, FileKind file, int writes) implements DiskFault {
        @Override
        public String kind() {
            return "misdirect";
        }
    }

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

        /** The disk is mended, and what has failed starts again. */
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

    /** By a factor, or to a latency. */
    record SlowDisk(ServerSelector target, double factor, Optional<LatencySpec> latency)
            implements Fault, ServerAction {
        @Override
        public String kind() {
            return "slow disk";
        }
    }

    /** From here on. */
    record SetBudget(Budget budget) implements Operation {
        @Override
        public String kind() {
            return "budget";
        }

        @Override
        public String subject() {
            return budget.keyword();
        }
    }

    // Operators and clients

    /** Somebody asks a group's leader to hand over, and waits for nothing. */
    record StepDown(GroupRef group) implements Fault {
        @Override
        public String kind() {
            return "step-down";
        }

        @Override
        public String subject() {
            return group.text();
        }

        @Override
        public boolean isReversible() {
            return false;
        }
    }

    /** A command that must succeed unless the entry expects otherwise. */
    record Run(NatsCommandLine command) implements Operation {
        @Override
        public String kind() {
            return "run";
        }

        @Override
        public String subject() {
            return command.text();
        }

        @Override
        public String text() {
            return command.text();
        }
    }

    /** A command that is only looked at. */
    record Show(NatsCommandLine command) implements Operation {
        @Override
        public String kind() {
            return "show";
        }

        @Override
        public String subject() {
            return command.text();
        }

        @Override
        public String text() {
            return command.text();
        }
    }

    /** A raw request. {@code body}: JSON, or empty. {@code user}: without one, who runs commands. */
    record Api(TextTemplate requestSubject, TextTemplate body, Optional<String> user) implements Operation {
        @Override
        public String kind() {
            return "api";
        }

        @Override
        public String subject() {
            return requestSubject.text();
        }
    }

    /** A question to the simulator: {@code placement ORDERS}. */
    record Explain(TextTemplate line, List<TextTemplate> arguments) implements Operation {
        public Explain {
            arguments = List.copyOf(arguments);
        }

        @Override
        public String kind() {
            return "explain";
        }

        @Override
        public String subject() {
            return line.text();
        }
    }

    /** {@code name} absent: all of them. */
    record StartWorkload(Optional<String> name) implements Operation {
        @Override
        public String kind() {
            return "start workload";
        }

        @Override
        public String subject() {
            return name.orElse("all");
        }
    }

    /** {@code name} absent: all of them. */
    record StopWorkload(Optional<String> name) implements Operation {
        @Override
        public String kind() {
            return "stop workload";
        }

        @Override
        public String subject() {
            return name.orElse("all");
        }
    }

    record Mark(String label) implements Operation {
        @Override
        public String kind() {
            return "mark";
        }

        @Override
        public String subject() {
            return label;
        }
    }

    record Wait(long micros) implements Operation {
        @Override
        public String kind() {
            return "wait";
        }

        @Override
        public String subject() {
            return DurationFormat.format(micros);
        }
    }
}
