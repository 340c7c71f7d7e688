package wavetank.core.meta;

import java.time.Instant;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.stream.StreamConfig;

/**
 * A stream as the meta group knows it.
 *
 * @param client who asked for it
 * @param syncSubject subject of its catch-ups, {@code $JSC.SYNC.…}
 * @param reply who waits for the answer
 * @param isRestored whether it comes from a backup, which its first leader is still to get; any later assignment is of a stream like others
 */
public record StreamAssignment(
        ClientInfo client,
        Instant created,
        StreamConfig config,
        GroupAssignment group,
        String syncSubject,
        Inbox reply,
        boolean isRestored) {
    public StreamAssignment(
            ClientInfo client,
            Instant created,
            StreamConfig config,
            GroupAssignment group,
            String syncSubject,
            Inbox reply) {
        this(client, created, config, group, syncSubject, reply, false);
    }

    public String account() {
        return client.account();
    }

    public String name() {
        return config.name();
    }

    public AssetIdentity identity() {
        return new AssetIdentity(created, group.name());
    }

    public StreamAssignment withGroup(GroupAssignment newGroup) {
        return new StreamAssignment(client, created, config, newGroup, syncSubject, reply);
    }

    public StreamAssignment withConfig(StreamConfig newConfig) {
        return new StreamAssignment(client, created, newConfig, group, syncSubject, reply);
    }

    public StreamAssignment withRequest(ClientInfo newClient, Inbox newReply) {
        return new StreamAssignment(newClient, created, config, group, syncSubject, newReply);
    }
}
