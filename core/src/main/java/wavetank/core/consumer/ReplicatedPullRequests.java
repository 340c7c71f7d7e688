package wavetank.core.consumer;

import java.util.LinkedHashMap;
import java.util.Map;
import wavetank.core.api.Inbox;

/**
 * A follower's record of the pull requests waiting on the leader. Their clients are notified if this follower becomes
 * the leader.
 */
final class ReplicatedPullRequests {
    private final Map<Inbox, Inbox> clients = new LinkedHashMap<>();

    /** Adds or removes a request. */
    void apply(ConsumerOp.PullRequestChange request) {
        if (request.added()) {
            clients.put(key(request.reply()), request.reply());
        } else {
            clients.remove(key(request.reply()));
        }
    }

    /** Returns the map key. Requests that share a reply subject share a key, so their client is notified once. */
    private static Inbox key(Inbox reply) {
        return reply.hasSubject() ? new Inbox(0, reply.client(), 0, reply.subject()) : reply;
    }

    /** Sends {@code 409 Leadership Change} to every recorded client. */
    void notifyLeadershipChange(PullRequestHandler pulls) {
        clients.values().forEach(reply -> pulls.reject(reply, PullQueue.CONFLICT, "Leadership Change"));
    }

    void clear() {
        clients.clear();
    }
}
