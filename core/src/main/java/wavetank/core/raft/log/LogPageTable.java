package wavetank.core.raft.log;

import it.unimi.dsi.fastutil.objects.ObjectArrayList;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.storage.RaftStorage;

/**
 * The ordered pages of one log, and a free list of the pages it released last. Any log of the same group may reuse the
 * free pages.
 */
final class LogPageTable {
    private final ObjectArrayList<LogPage> pages = new ObjectArrayList<>();
    private final ObjectArrayList<LogPage> freePages = new ObjectArrayList<>();

    /** The page number of the first element of {@link #pages}. */
    private long firstPageNumber;

    /** Returns the page that contains {@code index}, which must be paged. */
    LogPage at(long index) {
        return pages.get((int) (LogPage.numberOf(index) - firstPageNumber));
    }

    private boolean covers(long index) {
        long position = LogPage.numberOf(index) - firstPageNumber;
        return position >= 0 && position < pages.size();
    }

    /**
     * Appends the page for {@code index} with the entries that start at {@code slot}. Shares the page of another log in
     * the group if one has the same contents.
     */
    void add(
            long index,
            @Nullable EntryBatch[] slots,
            @Nullable CommitOffsets offsets,
            int slot,
            @Nullable RaftStorage[] group) {
        int position = LogPage.positionOf(index);
        LogPageTable donor = this;
        for (RaftStorage storage : group) {
            LogPageTable other = storage == null ? null : storage.log.pages();
            if (other == null) {
                continue;
            }
            if (other.covers(index) && other.at(index).matches(position, slots, offsets, slot)) {
                retain(index, other.at(index));
                return;
            }
            donor = other.freePages.isEmpty() ? donor : other;
        }
        LogPage page = donor.freePages.isEmpty() ? new LogPage() : donor.freePages.pop();
        page.write(position, slots, offsets, slot);
        retain(index, page);
    }

    private void retain(long index, LogPage page) {
        firstPageNumber = LogPage.numberOf(index) - pages.size();
        page.retain();
        pages.add(page);
    }

    void dropLast() {
        release(pages.pop());
    }

    /**
     * Releases the pages before the one that contains {@code index}, and drops the free list if it is far larger than
     * needed.
     */
    void dropBefore(long index) {
        if (pages.size() * RaftLog.SHRINK_FACTOR < freePages.size()) {
            freePages.clear();
        }
        int count = (int) Math.max(0, Math.min(pages.size(), LogPage.numberOf(index) - firstPageNumber));
        for (int i = 0; i < count; i++) {
            release(pages.get(i));
        }
        pages.removeElements(0, count);
        firstPageNumber += count;
    }

    private void release(LogPage page) {
        if (page.release()) {
            freePages.add(page);
        }
    }

    LogPageTable copy() {
        LogPageTable copy = new LogPageTable();
        copy.firstPageNumber = firstPageNumber;
        copy.pages.addAll(pages);
        pages.forEach(LogPage::retain);
        return copy;
    }
}
