package wavetank.core.raft.log;

import it.unimi.dsi.fastutil.objects.ObjectArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The ordered pages of one Raft log, and a free list of pages whose last reference this log released. Any log of the
 * same group may reuse the free pages.
 */
final class LogPageTable {
    /** The free list is cleared when its size exceeds the number of pages in use by this factor. */
    private static final int MAX_FREE_RATIO = 8;

    private final ObjectArrayList<LogPage> pages = new ObjectArrayList<>();
    private final ObjectArrayList<LogPage> freePages = new ObjectArrayList<>();

    /** The page number of the first element of {@link #pages}. */
    private long firstPageNumber;

    /** Returns the page that contains {@code index}. The table must have that page. */
    LogPage pageContaining(long index) {
        return pages.get((int) (LogPage.pageNumberOf(index) - firstPageNumber));
    }

    private boolean hasPageFor(long index) {
        long position = LogPage.pageNumberOf(index) - firstPageNumber;
        return position >= 0 && position < pages.size();
    }

    /**
     * Appends the other table's page for {@code index} if its contents equal those of {@code slots} and
     * {@code offsets}, starting at array index {@code slot}. Returns whether it did.
     */
    boolean tryShare(
            LogPageTable other, long index, @Nullable EntryBatch[] slots, @Nullable CommitOffsets offsets, int slot) {
        if (!other.hasPageFor(index)
                || !other.pageContaining(index).matches(LogPage.positionOf(index), slots, offsets, slot)) {
            return false;
        }
        retainAndAppend(index, other.pageContaining(index));
        return true;
    }

    /**
     * Appends a page filled from {@code slots} and {@code offsets}, starting at array index {@code slot}. Reuses a page
     * from the free list of {@code freePageSource} if there is one.
     */
    void add(
            LogPageTable freePageSource,
            long index,
            @Nullable EntryBatch[] slots,
            @Nullable CommitOffsets offsets,
            int slot) {
        LogPage page = freePageSource.hasFreePage() ? freePageSource.freePages.pop() : new LogPage();
        page.write(LogPage.positionOf(index), slots, offsets, slot);
        retainAndAppend(index, page);
    }

    boolean hasFreePage() {
        return !freePages.isEmpty();
    }

    private void retainAndAppend(long index, LogPage page) {
        firstPageNumber = LogPage.pageNumberOf(index) - pages.size();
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
        if (pages.size() * MAX_FREE_RATIO < freePages.size()) {
            freePages.clear();
        }
        int count = (int) Math.max(0, Math.min(pages.size(), LogPage.pageNumberOf(index) - firstPageNumber));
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
