package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.stream.Storage;
import wavetank.core.raft.LogLevel;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.stream.store.StorageQuota;

/**
 * What becomes of a server that stores more than JetStream may (section 19 of the spec): its nodes of that kind of storage turn deaf and do not stand for election,
 * so that whatever else they replicate goes on without them, or not at all; leaders that are to store something more hand over.
 */
public final class StorageLimiter {
    /** NATS {@code resourcesExceededError}: how often it says so. */
    private static final long ALERT_INTERVAL = 10 * SECOND;

    private final StreamManager.ReplicaHost server;
    private final StreamManager streamManager;
    private final Map<Storage, StorageQuota> budgets = new EnumMap<>(Storage.class);

    /** Kinds of which the nodes know that there is too much. */
    private final Set<Storage> exceeded = EnumSet.noneOf(Storage.class);

    private boolean updateScheduled;
    private long alertedAt = -ALERT_INTERVAL;

    StorageLimiter(StreamManager.ReplicaHost server, StreamManager streamManager) {
        this.server = server;
        this.streamManager = streamManager;
        for (Storage storage : Storage.values()) {
            budgets.put(storage, new StorageQuota(server.limit(storage), this::onLimitCrossed));
        }
    }

    public StorageQuota budget(Storage storage) {
        StorageQuota budget = budgets.get(storage);
        assert budget != null : storage;
        return budget;
    }

    /** What has been stored may go again at once, so that nodes hear of it when that is over. */
    private void onLimitCrossed() {
        if (!updateScheduled) {
            updateScheduled = true;
            server.env().scheduler().schedule(0, this::updateMembers);
        }
    }

    private void updateMembers() {
        updateScheduled = false;
        budgets.forEach((storage, budget) -> {
            boolean isExceeded = budget.isExceeded();
            if (isExceeded ? exceeded.add(storage) : exceeded.remove(storage)) {
                streamManager.forEachMember(storage, member -> member.setOutOfResources(isExceeded));
            }
        });
    }

    /** A node has started. */
    void onMemberStarted(RaftMember member, Storage storage) {
        if (exceeded.contains(storage)) {
            member.setOutOfResources(true);
        }
    }

    /** Whether something more may be stored, by that node if it is a node's. If not, this server says so, and a leader hands over. */
    boolean checkCapacity(Storage storage, @Nullable RaftMember node) {
        if (!budget(storage).isExceeded()) {
            return true;
        }
        alert(storage);
        if (node != null) {
            node.stepDown(RaftView.NO_PEER, server.onlineServers());
        }
        return false;
    }

    private void alert(Storage storage) {
        long now = server.env().now();
        if (now - alertedAt >= ALERT_INTERVAL) {
            alertedAt = now;
            server.world()
                    .log(
                            LogLevel.ERROR,
                            "JetStream " + storage.name().toLowerCase(Locale.ROOT)
                                    + " resource limits exceeded for server");
            server.yieldMetaLeadership();
        }
    }
}
