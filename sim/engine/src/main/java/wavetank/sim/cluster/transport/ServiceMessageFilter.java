package wavetank.sim.cluster.transport;

import wavetank.core.api.ApiResponse;

/** Decides which non-Raft messages are dropped. */
@FunctionalInterface
public interface ServiceMessageFilter {
    /** Category of a non-Raft message. */
    enum Kind {
        /** A query between servers, or an assignment result sent to the meta leader. */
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
     * Returns whether to drop a message that is being sent.
     *
     * @param from index of the sending server: the client's server, or the one that responds
     * @param to index of the receiving server, which may equal {@code from}
     */
    boolean shouldDrop(Kind kind, int from, int to);
}
