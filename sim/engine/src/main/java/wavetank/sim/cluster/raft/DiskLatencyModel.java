package wavetank.sim.cluster.raft;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.net.Latency;

/** How long writes and syncs take. */
public final class DiskLatencyModel {
    /** A disk that is slower than others: by that factor, or as slow as {@code latency} says. */
    private static final class Slowdown {
        final int server;
        final double factor;
        final @Nullable Latency latency;

        Slowdown(int server, double factor, @Nullable Latency latency) {
            this.server = server;
            this.factor = factor;
            this.latency = latency;
        }
    }

    private final RandomSource random;
    private final Latency write;
    private final Latency sync;

    /** By server; null = as fast as all. */
    private final @Nullable Slowdown[] slowdowns = new Slowdown[SimCluster.MAX_SERVERS];

    /** In the order in which they came: the last one of a server counts. */
    private final List<Slowdown> active = new ArrayList<>();

    public DiskLatencyModel(RandomSource random, Latency write, Latency sync) {
        this.random = random;
        this.write = write;
        this.sync = sync;
    }

    /** That server's disk is slow from now on, until what is returned is run. */
    public Runnable slowDown(int server, double factor, @Nullable Latency latency) {
        Slowdown slowdown = new Slowdown(server, factor, latency);
        active.add(slowdown);
        slowdowns[server] = slowdown;
        return () -> {
            active.remove(slowdown);
            slowdowns[server] = null;
            active.stream()
                    .filter(remaining -> remaining.server == server)
                    .forEach(remaining -> slowdowns[server] = remaining);
        };
    }

    public boolean isSlow(int server) {
        return slowdowns[server] != null;
    }

    long writeTime(GroupMember member) {
        return operationTime(write, member);
    }

    public long syncTime(GroupMember member) {
        return operationTime(sync, member);
    }

    private long operationTime(Latency normal, GroupMember member) {
        Slowdown slowdown = slowdowns[member.peer()];
        if (slowdown == null) {
            return sample(normal, member);
        }
        return slowdown.latency == null
                ? (long) (sample(normal, member) * slowdown.factor)
                : sample(slowdown.latency, member);
    }

    /**
     * The member's disk does at {@code now} something that takes that long, after what it has to do already. What waits for a slow disk is written together: nothing
     * waits for more than what the disk is at, and its own turn.
     */
    void occupy(GroupMember member, long now, long duration) {
        long idleAt = Math.max(now, member.diskReadyAt);
        long startAt = slowdowns[member.peer()] == null ? idleAt : Math.min(idleAt, now + duration);
        member.diskReadyAt = Math.max(idleAt, startAt + duration);
    }

    private long sample(Latency latency, GroupMember member) {
        long operation = member.diskOps++;
        return latency.isFixed()
                ? latency.max()
                : latency.sample(random.bits(RandomStream.DISK, member.simGroup().id, member.peer(), operation));
    }
}
