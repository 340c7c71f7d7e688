package wavetank.core.raft.node;

import java.util.regex.Pattern;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;
import wavetank.core.raft.log.Operation;

/** Compact string forms of entries and peer sets for test output. */
final class RaftTestFormat {
    private static final Pattern PEER = Pattern.compile("(?<=[{(,])\\d+(?=[,)}])");

    private RaftTestFormat() {}

    static String peers(long peerSet) {
        StringBuilder text = new StringBuilder("{");
        for (long remaining = peerSet; remaining != 0; remaining &= remaining - 1) {
            text.append(text.length() > 1 ? "," : "").append(Long.numberOfTrailingZeros(remaining));
        }
        return text.append('}').toString();
    }

    static String serverNames(long peerSet) {
        StringBuilder text = new StringBuilder();
        for (long remaining = peerSet; remaining != 0; remaining &= remaining - 1) {
            text.append(text.length() > 0 ? "," : "").append(RaftHarness.name(Long.numberOfTrailingZeros(remaining)));
        }
        return text.toString();
    }

    static String peer(int peer) {
        return peer == RaftView.NO_PEER ? "-" : Integer.toString(peer);
    }

    static String entries(EntryBatch batch) {
        StringBuilder text = new StringBuilder("[");
        for (int i = 0; i < batch.entryCount(); i++) {
            text.append(i > 0 ? " " : "").append(entry(batch.entry(i)));
        }
        return text.append(']').toString();
    }

    static String entry(Entry entry) {
        if (entry instanceof Operation command) {
            return command.toString();
        } else if (entry instanceof Entry.PeerState state) {
            return "peers" + peers(state.peers())
                    + (state.clusterSize() == Long.bitCount(state.peers()) ? "" : "/" + state.clusterSize());
        } else if (entry instanceof Entry.AddPeer add) {
            return "add(" + add.peer() + ")";
        } else if (entry instanceof Entry.RemovePeer remove) {
            return "remove(" + remove.peer() + ")";
        } else if (entry instanceof Entry.LeaderTransfer transfer) {
            return "transfer(" + transfer.peer() + ")";
        } else if (entry instanceof Entry.Snapshot snapshot) {
            return "snapshot(" + snapshot.state() + ")";
        }
        throw new AssertionError(entry);
    }

    /** Replaces peer indexes with server names: {0,1} becomes {n1,n2} and (2) becomes (n3). */
    static String withServerNames(String entries) {
        return PEER.matcher(entries).replaceAll(match -> RaftHarness.name(Integer.parseInt(match.group())));
    }
}
