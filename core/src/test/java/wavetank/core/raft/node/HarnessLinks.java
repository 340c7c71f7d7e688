package wavetank.core.raft.node;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import wavetank.core.raft.Message;

/** The ways from server to server, each direction by itself: open, cut, or keeping back what is sent. */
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

    /** Cuts whatever joins the servers of {@code side} to the others. */
    void split(long side) {
        for (int a = 0; a < cut.length; a++) {
            for (int b = 0; b < cut.length; b++) {
                cut[a][b] |= ((side >>> a ^ side >>> b) & 1) != 0;
            }
        }
    }

    /** No link is cut or keeps anything back any more; what was kept stays so. */
    void heal() {
        for (int a = 0; a < cut.length; a++) {
            Arrays.fill(cut[a], false);
            Arrays.fill(holding[a], false);
        }
    }

    // ---- delay

    void hold(int from, int to) {
        holding[from][to] = true;
    }

    void release(int from, int to) {
        holding[from][to] = false;
    }

    /** Whether that message is kept back, to be taken later. */
    boolean tryHold(Message message) {
        return holding[message.from][message.to] && held.add(message);
    }

    /** What was kept back between the two, in the order in which it was sent. */
    List<Message> takeHeld(int from, int to) {
        List<Message> late = held.stream()
                .filter(message -> message.from == from && message.to == to)
                .toList();
        held.removeAll(late);
        return late;
    }
}
