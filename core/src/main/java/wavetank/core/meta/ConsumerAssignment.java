package wavetank.core.meta;

import java.time.Instant;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.Storage;
import wavetank.core.raft.log.StateSnapshot;

/**
 * The meta group's record of a consumer.
 *
 * @param name the configured name, or a generated one for an unnamed ephemeral consumer
 * @param hasFilterOverlap whether its filter overlaps that of another consumer of the same work queue; the assigned
 *     servers check this more strictly than the meta leader
 * @param state the initial state if this assignment restores the consumer from a backup, otherwise null
 */
public record ConsumerAssignment(
        ClientInfo client,
        Instant created,
        String name,
        String stream,
        ConsumerConfig config,
        GroupAssignment group,
        Inbox reply,
        boolean hasFilterOverlap,
        @Nullable StateSnapshot state) {
    public ConsumerAssignment(
            ClientInfo client,
            Instant created,
            String name,
            String stream,
            ConsumerConfig config,
            GroupAssignment group,
            Inbox reply,
            boolean hasFilterOverlap) {
        this(client, created, name, stream, config, group, reply, hasFilterOverlap, null);
    }

    /** Error for a name that is too long to be a directory name. */
    public static final ApiError STORE_CREATION_FAILED = ApiErrors.consumerCreate("error creating store for consumer");

    public String account() {
        return client.account();
    }

    public AssetIdentity identity() {
        return new AssetIdentity(created, group.name());
    }

    /**
     * Returns the error with which the assigned servers fail to create the consumer, or null. In a cluster, they detect
     * the error only after the assignment has committed (NATS {@code addConsumerWithAssignment}).
     */
    public @Nullable ApiError creationError() {
        if (config.durableName().length() > StreamConfigValidator.MAX_NAME_LENGTH) {
            return ApiErrors.consumerNameTooLong(StreamConfigValidator.MAX_NAME_LENGTH);
        }
        if (hasFilterOverlap) {
            return ApiErrors.CONSUMER_WQ_NOT_UNIQUE;
        }
        boolean isFile = group.storage() == Storage.FILE;
        return isFile && name.length() > StreamConfigValidator.MAX_NAME_LENGTH ? STORE_CREATION_FAILED : null;
    }

    public ConsumerAssignment withGroup(GroupAssignment newGroup) {
        return new ConsumerAssignment(client, created, name, stream, config, newGroup, reply, hasFilterOverlap);
    }

    public ConsumerAssignment withConfig(ConsumerConfig newConfig) {
        return new ConsumerAssignment(client, created, name, stream, newConfig, group, reply, hasFilterOverlap);
    }

    public ConsumerAssignment withRequest(ClientInfo newClient, Inbox newReply) {
        return new ConsumerAssignment(newClient, created, name, stream, config, group, newReply, hasFilterOverlap);
    }

    ConsumerAssignment withFilterOverlap(boolean overlap) {
        return new ConsumerAssignment(client, created, name, stream, config, group, reply, overlap);
    }
}
