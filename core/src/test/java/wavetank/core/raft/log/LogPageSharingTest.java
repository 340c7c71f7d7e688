package wavetank.core.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import wavetank.core.raft.TestOperation;
import wavetank.core.raft.storage.RaftStorage;

/** Verifies that changing one log does not affect the logs that share pages with it. */
class LogPageSharingTest {
    private static final int MEMBERS = 3;
    private static final int MAX_AMOUNT = 400;
    private static final List<EntryBatch> ENTRIES = IntStream.range(0, 1_001)
            .mapToObj(i -> TestOperation.batch("e" + i))
            .toList();

    enum Kind {
        APPEND_SAME,
        APPEND_DIFFERENT_ENTRY,
        APPEND_DIFFERENT_COMMIT,
        TRUNCATE,
        COMPACT,
        LOSE_UNSYNCED,
        COPY
    }

    /** An edit that is applied to each log in the bit set {@code members}. */
    record Edit(Kind kind, int members, int amount) {}

    @Property(tries = 300)
    void logsWithSharedPagesMatchUnpagedLogs(@ForAll("edits") List<Edit> edits) {
        RaftStorage[] sharing = group();
        RaftStorage[] unpaged = group();
        for (Edit edit : edits) {
            for (int member = 0; member < MEMBERS; member++) {
                if ((edit.members >>> member & 1) != 0) {
                    execute(edit, sharing, member);
                    execute(edit, unpaged, member);
                    sharing[member].log().moveToPages(sharing[member].lastIndex(), sharing);
                }
            }
            for (int member = 0; member < MEMBERS; member++) {
                assertThat(contents(sharing[member].log())).isEqualTo(contents(unpaged[member].log()));
            }
        }
    }

    private static RaftStorage[] group() {
        return Stream.generate(RaftStorage::missing).limit(MEMBERS).toArray(RaftStorage[]::new);
    }

    private static void execute(Edit edit, RaftStorage[] group, int member) {
        RaftLog log = group[member].log();
        switch (edit.kind) {
            case APPEND_SAME -> IntStream.range(0, edit.amount).forEach(i -> append(log, 0, 0));
            case APPEND_DIFFERENT_ENTRY -> append(log, edit.amount, 0);
            case APPEND_DIFFERENT_COMMIT -> append(log, 0, edit.amount);
            case TRUNCATE -> log.truncateAfter(Math.max(0, log.last() - edit.amount));
            case COMPACT -> log.compactTo(log.first() + edit.amount);
            case LOSE_UNSYNCED -> log.discardUnsyncedWrites(log.unsyncedCount() * edit.amount / MAX_AMOUNT);
            case COPY -> group[member] = group[edit.amount % MEMBERS].copy();
        }
    }

    private static void append(RaftLog log, int entryOffset, int inFlight) {
        long last = log.last();
        log.append(1, last - inFlight, 1, last, ENTRIES.get((int) (last + entryOffset) % ENTRIES.size()));
    }

    private static List<?> contents(RaftLog log) {
        return List.of(
                log.toString(),
                log.bytes(),
                LongStream.rangeClosed(log.first(), log.last())
                        .mapToObj(index -> List.of(log.entriesAt(index), log.commitAt(index)))
                        .toList());
    }

    @Provide
    Arbitrary<List<Edit>> edits() {
        return Combinators.combine(
                        Arbitraries.oneOf(List.of(Arbitraries.just(Kind.APPEND_SAME), Arbitraries.of(Kind.class))),
                        Arbitraries.of(1, 2, 4, 3, 6, 7),
                        Arbitraries.integers().between(0, MAX_AMOUNT))
                .as(Edit::new)
                .list()
                .ofSize(40);
    }
}
