package wavetank.sim.harness.invariant;

import it.unimi.dsi.fastutil.longs.Long2ObjectRBTreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.core.stream.store.StoredMessage;

/**
 * The acknowledged messages of one stream that have not been removed on purpose.
 *
 * <p>A message is identified by its sequence and its timestamp, which distinguishes it from a later message that
 * reuses the sequence, even one with the same content. Consecutive sequences share a page of primitive values, so a
 * message takes 16 bytes, and none once all messages of its page are removed.
 */
final class AcknowledgedMessages {
    /** Receives the messages. */
    interface Visitor {
        /**
         * Receives one message.
         *
         * @param timestamp the message's {@link StoredMessage#timeMicros}
         * @param ackedAt virtual time (µs) at which the client received the acknowledgment
         * @param isOverwritten whether another message has since been acknowledged with the same sequence
         */
        void visit(long seq, long timestamp, long ackedAt, boolean isOverwritten);
    }

    /** The acknowledgment time of a message whose acknowledgment has not reached the client. */
    private static final long IN_FLIGHT = Micros.NEVER;

    private static final int PAGE_SIZE = 32;

    private static final class Page {
        final long firstSeq;
        final long[] timestamps = new long[PAGE_SIZE];
        final long[] ackTimes = new long[PAGE_SIZE];

        /** Bit set of the slots in use. */
        int used;

        /** The page for other messages with the same sequences. It exists only if the stream has reused a sequence. */
        @Nullable
        Page overflow;

        Page(long firstSeq) {
            this.firstSeq = firstSeq;
        }

        boolean isUsed(int slot) {
            return (used & 1 << slot) != 0;
        }

        /** Returns whether this page or an overflow page has a message in the slot that was acknowledged later. */
        boolean hasAckAfter(int slot, long time) {
            boolean isLater = isUsed(slot) && ackTimes[slot] != IN_FLIGHT && ackTimes[slot] > time;
            return isLater || (overflow != null && overflow.hasAckAfter(slot, time));
        }
    }

    /** Pages by their first sequence. */
    private final Long2ObjectRBTreeMap<Page> pages = new Long2ObjectRBTreeMap<>();

    private static int slot(long seq) {
        return (int) (seq % PAGE_SIZE);
    }

    /** Adds a message whose acknowledgment has been sent, unless it is already known. */
    void add(long seq, long timestamp) {
        if (find(seq, timestamp) != null) {
            return;
        }
        int slot = slot(seq);
        long firstSeq = seq - slot;
        Page page = pages.get(firstSeq);
        if (page == null) {
            page = new Page(firstSeq);
            pages.put(firstSeq, page);
        }
        while (page.isUsed(slot)) {
            Page next = page.overflow == null ? new Page(firstSeq) : page.overflow;
            page.overflow = next;
            page = next;
        }
        page.used |= 1 << slot;
        page.timestamps[slot] = timestamp;
        page.ackTimes[slot] = IN_FLIGHT;
    }

    /** Records that a client has received the acknowledgment of a message, unless the message has been removed. */
    void confirm(long seq, long timestamp, long now) {
        Page page = find(seq, timestamp);
        if (page != null) {
            int slot = slot(seq);
            page.ackTimes[slot] = Math.min(page.ackTimes[slot], now);
        }
    }

    void remove(long seq, long timestamp) {
        Page page = find(seq, timestamp);
        if (page != null) {
            page.used &= ~(1 << slot(seq));
            if (page.used == 0 && page.overflow == null) {
                pages.remove(page.firstSeq, page);
            }
        }
    }

    private @Nullable Page find(long seq, long timestamp) {
        int slot = slot(seq);
        Page page = pages.get(seq - slot);
        while (page != null && !(page.isUsed(slot) && page.timestamps[slot] == timestamp)) {
            page = page.overflow;
        }
        return page;
    }

    /** Visits each message whose acknowledgment has reached a client. */
    void forEach(Visitor visitor) {
        for (Page first : pages.values()) {
            for (Page page = first; page != null; page = page.overflow) {
                for (int remaining = page.used; remaining != 0; remaining &= remaining - 1) {
                    int slot = Integer.numberOfTrailingZeros(remaining);
                    long ackedAt = page.ackTimes[slot];
                    if (ackedAt != IN_FLIGHT) {
                        visitor.visit(
                                page.firstSeq + slot, page.timestamps[slot], ackedAt, first.hasAckAfter(slot, ackedAt));
                    }
                }
            }
        }
    }
}
