package wavetank.core.consumer;

import java.util.LinkedHashMap;
import java.util.Map;
import wavetank.core.api.Inbox;

/** Clients that wait for messages of the leader, as its followers know them: they are told should one of these take over. */
final class ReplicatedPullRequests {
    private final Map<Inbox, Inbox> clients = new LinkedHashMap<>();

    /** One begins to wait, or does so no longer. */
    void apply(ConsumerOp.PullRequestChange request) {
        if (request.added()) {
            clients.put(key(request.reply()), request.reply());
        } else {
            clients.remove(key(request.reply()));
        }
    }

    /** Several requests of a client may want their answers at one subject: then it is told once. */
    private static Inbox key(Inbox reply) {
        return reply.isSubject() ? new Inbox(0, reply.client(), 0, reply.subject()) : reply;
    }

    /** Another leads now, whom they have not asked. */
    void notifyLeadershipChange(PullRequestHandler pulls) {
        clients.values().forEach(reply -> pulls.reject(reply, PullQueue.CONFLICT, "Leadership Change"));
    }

    void clear() {
        clients.clear();
    }
}
