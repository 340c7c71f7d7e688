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
 * A consumer as the meta group knows it.
 *
 * @param name the durable's or one made up for an ephemeral
 * @param hasFilterOverlap another consumer of its work queue wants some of the same messages, which the meta leader does not look at as closely as its
 *     servers
 * @param state how far it is already, if it comes from a backup; else null, as in any later assignment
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

    /** The disk has no room for such a name. */
    public static final ApiError STORE_CREATION_FAILED = ApiErrors.consumerCreate("error creating store for consumer");

    public String account() {
        return client.account();
    }

    public AssetIdentity identity() {
        return new AssetIdentity(created, group.name());
    }

    /**
     * Why no server can make it, or null. Its servers find that out themselves, which in a cluster is after the meta group has put it on its list (NATS
     * {@code addConsumerWithAssignment}).
     */
    public @Nullable ApiError creationError() {
        if (config.durableName().length() > StreamConfigValidator.MAX_NAME) {
            return ApiErrors.consumerNameTooLong(StreamConfigValidator.MAX_NAME);
        }
        if (hasFilterOverlap) {
            return ApiErrors.CONSUMER_WQ_NOT_UNIQUE;
        }
        boolean isFile = group.storage() == Storage.FILE;
        return isFile && name.length() > StreamConfigValidator.MAX_NAME ? STORE_CREATION_FAILED : null;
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

    public ConsumerAssignment withFilterOverlap(boolean overlap) {
        return new ConsumerAssignment(client, created, name, stream, config, group, reply, overlap);
    }
}
