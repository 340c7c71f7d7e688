package wavetank.sim.cluster.transport;

import wavetank.core.api.ApiResponse;

/** Decides which messages that are not RAFT's are lost on their way. */
@FunctionalInterface
public interface ServiceMessageFilter {
    /** What clients and servers say to each other, and servers among themselves. */
    enum Kind {
        /** What a server asks others, or tells the meta leader of an assignment. */
        META_REQUEST,
        PUBLISH,
        PUBACK,
        API_REQUEST,
        API_RESPONSE;

        public static Kind of(ApiResponse response) {
            return response instanceof ApiResponse.PublishResponse ? PUBACK : API_RESPONSE;
        }
    }

    /**
     * Whether a message that is being sent is lost.
     *
     * @param from the server that it leaves: a client's own, or the one that answers
     * @param to the server that takes it, maybe the same one
     */
    boolean shouldDrop(Kind kind, int from, int to);
}
