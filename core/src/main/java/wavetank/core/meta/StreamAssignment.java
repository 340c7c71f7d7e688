package wavetank.core.meta;

import java.time.Instant;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.stream.StreamConfig;

/**
 * The meta group's record of a stream.
 *
 * @param client the client that requested it
 * @param syncSubject subject for catch-up requests, {@code $JSC.SYNC.<id>}
 * @param reply inbox for the response
 * @param awaitsRestore whether the stream's first leader must restore it from a backup; false in all later assignments
 */
public record StreamAssignment(
        ClientInfo client,
        Instant created,
        StreamConfig config,
        GroupAssignment group,
        String syncSubject,
        Inbox reply,
        boolean awaitsRestore) {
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
