package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import wavetank.core.raft.Message;

/** The directed links of a {@link RaftHarness}. Each link is open, cut, or holding messages for later delivery. */
final class HarnessLinks {
    private final boolean[][] cut;
    private final boolean[][] holding;
    private final List<Message> held = new ArrayList<>();

    HarnessLinks(int servers) {
        cut = new boolean[servers][servers];
        holding = new boolean[servers][servers];
    }

    boolean isCut(int from, int to) {
        return cut[from][to];
    }

    void cut(int from, int to) {
        cut[from][to] = true;
    }

    /** Cuts all links between the servers in {@code side} and the other servers. */
    void split(long side) {
        for (int a = 0; a < cut.length; a++) {
            for (int b = 0; b < cut.length; b++) {
                cut[a][b] |= ((side >>> a ^ side >>> b) & 1) != 0;
            }
        }
    }

    /** Opens all links. Messages that are already held stay held. */
    void heal() {
        for (int a = 0; a < cut.length; a++) {
            Arrays.fill(cut[a], false);
            Arrays.fill(holding[a], false);
        }
    }

    // ---- delayed delivery

    void hold(int from, int to) {
        holding[from][to] = true;
    }

    void release(int from, int to) {
        holding[from][to] = false;
    }

    /** Holds the message if its link is holding, and returns whether it did. */
    boolean tryHold(Message message) {
        return holding[message.from][message.to] && held.add(message);
    }

    /** Removes and returns the messages held on a link, in the order in which they were sent. */
    List<Message> takeHeld(int from, int to) {
        List<Message> heldOnLink = held.stream()
                .filter(message -> message.from == from && message.to == to)
                .toList();
        held.removeAll(heldOnLink);
        return heldOnLink;
    }
}
