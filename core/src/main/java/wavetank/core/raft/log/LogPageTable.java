package wavetank.core.raft.log;

import it.unimi.dsi.fastutil.objects.ObjectArrayList;
import org.jspecify.annotations.Nullable;
import wavetank.core.raft.storage.RaftStorage;

/** The pages of one log, in order, and blank ones that it was the last to hold, for whichever log of its group needs one. */
final class LogPageTable {
    private final ObjectArrayList<LogPage> pages = new ObjectArrayList<>();
    private final ObjectArrayList<LogPage> freePages = new ObjectArrayList<>();

    /** The number of the first that is held. */
    private long firstPageNumber;

    /** The page of an index that lies on one. */
    LogPage at(long index) {
        return pages.get((int) (LogPage.numberOf(index) - firstPageNumber));
    }

    private boolean covers(long index) {
        long position = LogPage.numberOf(index) - firstPageNumber;
        return position >= 0 && position < pages.size();
    }

    /** Adds the next page, which says from {@code index} on what those do from {@code slot} on: that of another log of the group, if one has it. */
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

    /** Drops those before that of {@code index}. Blank ones are given up if far fewer were needed since the last time. */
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
