package wavetank.core.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.TestOperation;

class RaftLogTest {
    private record ModelEntry(long term, long prevTerm, long commit, EntryBatch entries) {}

    /**
     * An edit of the log. Kinds 0 to 2 append {@code amount} entries; kind 3 truncates and kind 4 compacts at
     * {@code amount / 64} of the log.
     */
    record Edit(int kind, int amount, boolean newTerm, int commitLag) {}

    @Property(tries = 300)
    void logMatchesListModel(@ForAll("edits") List<Edit> edits) {
        RaftLog log = new RaftLog();
        TreeMap<Long, ModelEntry> model = new TreeMap<>();
        long term = 1;
        long lastTerm = 0;
        long last = 0;
        for (Edit edit : edits) {
            if (edit.kind < 3) {
                term += edit.newTerm ? 1 : 0;
                for (int i = 0; i < edit.amount; i++) {
                    EntryBatch batch = TestOperation.batch("e" + last);
                    long commit = Math.max(0, last - edit.commitLag);
                    log.append(term, commit, lastTerm, last, batch);
                    last++;
                    model.put(last, new ModelEntry(term, lastTerm, commit, batch));
                    lastTerm = term;
                }
            } else {
                long at = log.first() - 1 + (log.last() - log.first() + 1) * edit.amount / 64;
                if (edit.kind == 3) {
                    lastTerm = lastTermAfterTruncation(model, at, lastTerm);
                    log.truncateAfter(at);
                    model.tailMap(at, false).clear();
                    last = at;
                } else {
                    log.compactTo(at);
                    model.headMap(at, true).clear();
                }
            }
            compare(log, model, last);
        }
    }

    @Example
    void keepsTermOfFirstEntryIfItEqualsItsPreviousTerm() {
        RaftLog log = new RaftLog();
        log.append(1, 0, 1, 0, TestOperation.batch("a"));
        log.append(2, 0, 1, 1, TestOperation.batch("b"));
        assertThat(log.termAt(1)).isEqualTo(1);
        assertThat(log.termAt(2)).isEqualTo(2);
    }

    /** Returns the term of the last entry after truncating to {@code at}. */
    private static long lastTermAfterTruncation(NavigableMap<Long, ModelEntry> model, long at, long fallback) {
        ModelEntry expected = model.get(at);
        if (expected != null) {
            return expected.term;
        }
        return model.isEmpty() ? fallback : model.firstEntry().getValue().prevTerm;
    }

    private static void compare(RaftLog log, NavigableMap<Long, ModelEntry> model, long last) {
        assertThat(log.last()).isEqualTo(last);
        assertThat(log.first()).isEqualTo(model.isEmpty() ? last + 1 : model.firstKey());
        long bytes = 0;
        for (var entry : model.entrySet()) {
            long index = entry.getKey();
            ModelEntry expected = entry.getValue();
            assertThat(new ModelEntry(
                            log.termAt(index), log.prevTermAt(index), log.commitAt(index), log.entriesAt(index)))
                    .isEqualTo(expected);
            bytes += RaftLog.FILE_RECORD_OVERHEAD + expected.entries.encodedSize();
        }
        assertThat(log.bytes()).isEqualTo(bytes);
        assertThat(log.termAt(log.first() - 1)).isZero();
        assertThat(log.termAt(log.last() + 1)).isZero();
    }

    @Provide
    Arbitrary<List<Edit>> edits() {
        return Combinators.combine(
                        Arbitraries.integers().between(0, 4),
                        Arbitraries.integers().between(0, 63),
                        Arbitraries.of(true, false),
                        Arbitraries.integers().between(-600, 600))
                .as(Edit::new)
                .list()
                .ofMaxSize(30);
    }

    @Test
    void compactionBeyondEndRestartsLogAtThatIndex() {
        RaftLog log = new RaftLog();
        log.append(1, 0, 0, 0, TestOperation.batch("a"));
        log.compactTo(9);
        assertThat(log.isEmpty()).isTrue();
        log.append(3, 9, 2, 9, TestOperation.batch("b"));
        assertThat(log.first()).isEqualTo(10);
        assertThat(log.prevTermAt(10)).isEqualTo(2);
    }
}
