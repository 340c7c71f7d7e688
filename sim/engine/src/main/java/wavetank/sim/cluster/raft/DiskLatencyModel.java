package wavetank.sim.cluster.raft;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.net.Latency;

/** Latency model for disk writes and syncs. Times are virtual µs. */
public final class DiskLatencyModel {
    /** A slow-disk fault: operations take {@code latency} if it is set, otherwise {@code factor} times as long. */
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

    /** Effective slowdown by server; null for normal speed. */
    private final @Nullable Slowdown[] slowdowns = new Slowdown[Host.MAX_HOSTS];

    /** Active slowdowns in start order. A server's most recent one applies. */
    private final List<Slowdown> active = new ArrayList<>();

    public DiskLatencyModel(RandomSource random, Latency write, Latency sync) {
        this.random = random;
        this.write = write;
        this.sync = sync;
    }

    /** Slows down the server's disk and returns an action that ends the slowdown. */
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
     * Queues an operation of the given duration on the member's disk. A slow disk batches waiting writes, so an
     * operation waits for at most the one in progress.
     */
    void enqueueOperation(GroupMember member, long now, long duration) {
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
