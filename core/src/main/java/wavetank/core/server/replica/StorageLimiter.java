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
import wavetank.core.server.env.ServerServices;
import wavetank.core.stream.store.StorageQuota;

/**
 * Enforces the server's memory and file storage limits. While a limit is exceeded, all Raft nodes with that storage
 * type drop append entries and do not campaign, and a leader that needs to store a message steps down.
 */
final class StorageLimiter {
    /** Minimum interval between log messages (NATS {@code resourcesExceededError}). */
    private static final long ERROR_LOG_INTERVAL = 10 * SECOND;

    private final ServerServices server;
    private final ReplicaRegistry replicas;
    private final MetaProposer meta;
    private final Map<Storage, StorageQuota> quotas = new EnumMap<>(Storage.class);

    /** Storage types whose Raft nodes have been marked as out of resources. */
    private final Set<Storage> exceededStorageTypes = EnumSet.noneOf(Storage.class);

    private boolean updateScheduled;
    private long lastErrorLoggedAt = -ERROR_LOG_INTERVAL;

    StorageLimiter(ServerServices server, ReplicaRegistry replicas, MetaProposer meta) {
        this.server = server;
        this.replicas = replicas;
        this.meta = meta;
        for (Storage storage : Storage.values()) {
            quotas.put(storage, new StorageQuota(server.spec().maxBytes(storage), this::onLimitCrossed));
        }
    }

    StorageQuota quota(Storage storage) {
        StorageQuota quota = quotas.get(storage);
        assert quota != null : storage;
        return quota;
    }

    /** Defers the update to the end of the current event, because usage may drop below the limit again immediately. */
    private void onLimitCrossed() {
        if (!updateScheduled) {
            updateScheduled = true;
            server.env().scheduler().schedule(0, this::updateMembers);
        }
    }

    private void updateMembers() {
        updateScheduled = false;
        quotas.forEach((storage, quota) -> {
            boolean isExceeded = quota.isExceeded();
            if (isExceeded ? exceededStorageTypes.add(storage) : exceededStorageTypes.remove(storage)) {
                setOutOfResources(storage, isExceeded);
            }
        });
    }

    private void setOutOfResources(Storage storage, boolean isExceeded) {
        for (HostedStream stream : replicas.streams()) {
            RaftMember streamMember = stream.node.memberOrNull();
            if (streamMember != null && stream.assignment.group().storage() == storage) {
                streamMember.setOutOfResources(isExceeded);
            }
            for (HostedConsumer consumer : stream.consumers.values()) {
                RaftMember consumerMember = consumer.node.memberOrNull();
                if (consumerMember != null && consumer.assignment.group().storage() == storage) {
                    consumerMember.setOutOfResources(isExceeded);
                }
            }
        }
    }

    /** Marks a new Raft node as out of resources if its storage limit is exceeded. */
    void onMemberStarted(RaftMember member, Storage storage) {
        if (exceededStorageTypes.contains(storage)) {
            member.setOutOfResources(true);
        }
    }

    /**
     * Returns whether the server is within its limit for the storage type. If not, makes {@code node} step down and, at
     * most once per {@link #ERROR_LOG_INTERVAL}, logs an error and gives up meta leadership.
     */
    boolean checkCapacity(Storage storage, @Nullable RaftMember node) {
        if (!quota(storage).isExceeded()) {
            return true;
        }
        logErrorAndYieldMetaLeadership(storage);
        if (node != null) {
            node.stepDown(RaftView.NO_PEER, server.nodes().online());
        }
        return false;
    }

    private void logErrorAndYieldMetaLeadership(Storage storage) {
        long now = server.env().now();
        if (now - lastErrorLoggedAt >= ERROR_LOG_INTERVAL) {
            lastErrorLoggedAt = now;
            server.log(
                    LogLevel.ERROR,
                    "JetStream " + storage.name().toLowerCase(Locale.ROOT) + " resource limits exceeded for server");
            meta.yieldLeadership();
        }
    }
}
