package wavetank.sim.run.expect;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;

/** Records when each server sent a PubAck, for expectations such as {@code acked by n1 during F1}. */
public final class PubAckRecorder implements ClusterObserver {
    /** Send times in virtual µs, ascending, indexed by server. */
    private final List<LongArrayList> ackTimesByServer = new ArrayList<>();

    public PubAckRecorder() {
        for (int i = 0; i < SimCluster.MAX_SERVERS; i++) {
            ackTimesByServer.add(new LongArrayList());
        }
    }

    @Override
    public boolean observesHeartbeats() {
        return false;
    }

    @Override
    public void onPubAckSent(long now, int server, String account, Inbox to, ApiResponse.PubAck ack) {
        ackTimesByServer.get(server).add(now);
    }

    /**
     * Returns the number of PubAcks that the servers sent in the interval ({@code from}, {@code to}], in virtual µs.
     */
    long count(List<SimServer> servers, long from, long to) {
        return servers.stream()
                .flatMapToLong(server -> ackTimesByServer.get(server.index()).longStream())
                .filter(at -> at > from && at <= to)
                .count();
    }
}
