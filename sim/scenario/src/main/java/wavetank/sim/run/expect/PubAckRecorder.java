package wavetank.sim.run.expect;

import it.unimi.dsi.fastutil.longs.LongArrayList;
import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;

/** When each server acknowledged what was published, for {@code acked by n1 during F1} (section 8.3 of the format). */
public final class PubAckRecorder implements ClusterObserver {
    /** By server, in order of time. */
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

    /** How many these servers sent after {@code from}, and not after {@code to}; virtual time, µs. */
    long count(List<SimServer> servers, long from, long to) {
        return servers.stream()
                .flatMapToLong(server -> ackTimesByServer.get(server.index()).longStream())
                .filter(at -> at > from && at <= to)
                .count();
    }
}
