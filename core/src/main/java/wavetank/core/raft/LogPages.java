package wavetank.core.raft;

import it.unimi.dsi.fastutil.objects.ObjectArrayList;
import org.jspecify.annotations.Nullable;

/** The pages of one log, in order, and blank ones that it was the last to hold, for whichever log of its group needs one. */
final class LogPages {
    private final ObjectArrayList<LogPage> held = new ObjectArrayList<>();
    private final ObjectArrayList<LogPage> blank = new ObjectArrayList<>();

    /** The number of the first that is held. */
    private long first;

    /** The page of an index that lies on one. */
    LogPage at(long index) {
        return held.get((int) (LogPage.numberOf(index) - first));
    }

    private boolean covers(long index) {
        long place = LogPage.numberOf(index) - first;
        return place >= 0 && place < held.size();
    }

    /** Adds the next page, which says from {@code index} on what those do from {@code slot} on: that of another log of the group, if one has it. */
    void add(
            long index,
            @Nullable EntryBatch[] slots,
            @Nullable CarriedCommits commits,
            int slot,
            @Nullable RaftStorage[] group) {
        int line = LogPage.lineOf(index);
        LogPages donor = this;
        for (RaftStorage storage : group) {
            LogPages theirs = storage == null ? null : storage.log.pages();
            if (theirs == null) {
                continue;
            }
            if (theirs.covers(index) && theirs.at(index).says(line, slots, commits, slot)) {
                hold(index, theirs.at(index));
                return;
            }
            donor = theirs.blank.isEmpty() ? donor : theirs;
        }
        LogPage page = donor.blank.isEmpty() ? new LogPage() : donor.blank.pop();
        page.write(line, slots, commits, slot);
        hold(index, page);
    }

    private void hold(long index, LogPage page) {
        first = LogPage.numberOf(index) - held.size();
        page.hold();
        held.add(page);
    }

    void dropLast() {
        release(held.pop());
    }

    /** Drops those before that of {@code index}. Blank ones are given up if far fewer were needed since the last time. */
    void dropBefore(long index) {
        if (held.size() * RaftLog.ROOMY < blank.size()) {
            blank.clear();
        }
        int count = (int) Math.max(0, Math.min(held.size(), LogPage.numberOf(index) - first));
        for (int i = 0; i < count; i++) {
            release(held.get(i));
        }
        held.removeElements(0, count);
        first += count;
    }

    private void release(LogPage page) {
        if (page.release()) {
            blank.add(page);
        }
    }

    LogPages copy() {
        LogPages copy = new LogPages();
        copy.first = first;
        copy.held.addAll(held);
        held.forEach(LogPage::hold);
        return copy;
    }
}
