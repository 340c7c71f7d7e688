package wavetank.core.raft.node;

import java.util.List;
import java.util.Locale;
import wavetank.core.kernel.RandomStream;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.storage.RaftStorage;
import wavetank.core.raft.storage.SyncSchedule;
import wavetank.core.raft.storage.UnsyncedWritePolicy;

/**
 * Script commands that prepare a server's storage and inject disk faults. The less obvious ones are:
 * <ul>
 *   <li>{@code term n1 3} sets the persisted term.
 *   <li>{@code lose n2 after 1} drops the log entries after index 1.
 *   <li>{@code killonwrite n2} kills n2 right after it next persists its term and vote.
 *   <li>{@code expectloss} disables the safety checks for the rest of the script.
 * </ul>
 */
final class DiskScriptCommands implements InteractionRunner.CommandSet {
    private final InteractionContext context;

    DiskScriptCommands(InteractionContext context) {
        this.context = context;
    }

    @Override
    public boolean execute(String command, List<String> args) {
        switch (command) {
            case "ondisk" -> appendEntries(disk(args.get(0)), args.subList(1, args.size()));
            case "term" -> setTerm(disk(args.get(0)), Long.parseLong(args.get(1)));
            case "wipe" -> args.forEach(name -> wipe(disk(name)));
            case "lose" -> disk(args.get(0)).loseEntriesAfter(Long.parseLong(args.get(2)));
            case "losevote" -> args.forEach(name -> disk(name).loseTermAndVote());
            case "losesnapshot" -> args.forEach(name -> disk(name).loseSnapshot());
            case "corruptsnapshot" -> args.forEach(name -> disk(name).corruptSnapshot());
            case "failwrites" -> disk(args.get(0)).failWrites(String.join(" ", args.subList(1, args.size())));
            case "sync" -> sync(args);
            case "power" -> powerOff(args.get(1), args.size() > 2 ? args.get(2) : "lose");
            case "killonwrite" -> server(args.get(0)).crashAfterVoteWrite = true;
            case "expectloss" -> context.harness().checker.knownDefect = "the script expects data loss";
            default -> {
                return false;
            }
        }
        return true;
    }

    private RaftHarness.Server server(String name) {
        return context.harness().server(context.id(name));
    }

    private RaftStorage disk(String name) {
        return server(name).storage;
    }

    /**
     * Appends uncommitted entries with the given terms, where {@code t*n} means n entries of term t. For example,
     * {@code ondisk n1 1*2 2} stores e1, e2 and e3 with terms 1, 1 and 2.
     */
    private static void appendEntries(RaftStorage disk, List<String> terms) {
        long prevTerm = 0;
        for (String word : terms) {
            String[] parts = word.split("\\*", -1);
            long term = Long.parseLong(parts[0]);
            long count = parts.length == 1 ? 1 : Long.parseLong(parts[1]);
            for (long i = 0; i < count; i++) {
                long last = disk.log().last();
                disk.log().append(term, 0, prevTerm, last, TestOperation.batch("e" + (last + 1)));
                prevTerm = term;
            }
            setTerm(disk, Math.max(disk.term(), term));
        }
    }

    private static void setTerm(RaftStorage disk, long term) {
        disk.writeVote(term, (byte) disk.vote());
    }

    /** {@code sync n1 n2} syncs those servers' logs. {@code sync n1 always} also syncs every later write. */
    private void sync(List<String> args) {
        boolean always = args.contains("always");
        for (String name : always ? args.subList(0, args.size() - 1) : args) {
            long now = context.harness().now;
            disk(name).setSyncSchedule(now, SyncSchedule.ALWAYS);
            disk(name).setSyncSchedule(now, always ? SyncSchedule.ALWAYS : SyncSchedule.NONE);
        }
    }

    /** {@code power off n1 [lose | keep | prefix | torn]} cuts the power, with the given policy for unsynced writes. */
    private void powerOff(String name, String unsyncedWritePolicy) {
        RaftHarness group = context.harness();
        int id = context.id(name);
        if (group.server(id).isUp()) {
            group.kill(id);
            context.printTrace();
        }
        long randomBits = group.random.bits(RandomStream.DISK, id, group.now, 0);
        long lost = disk(name)
                .powerOff(
                        group.now,
                        UnsyncedWritePolicy.valueOf(unsyncedWritePolicy.toUpperCase(Locale.ROOT)),
                        randomBits);
        context.print(RaftHarness.name(id) + " loses power, entries lost: " + lost);
    }

    /** Erases the storage and bootstraps it with its previous peer set. */
    private static void wipe(RaftStorage disk) {
        long peers = disk.peers();
        disk.wipe();
        disk.rebootstrap(peers, Long.bitCount(peers));
    }
}
