package wavetank.core.placement;

import java.util.List;

/**
 * The meta leader's information about one candidate server.
 *
 * @param reporting whether its configuration and statistics are known (NATS: {@code cfg} and {@code stats} are not
 *     nil)
 * @param available free bytes of the requested storage type: limit - max(reserved, used), at least 0
 * @param haAssets number of Raft nodes that it reported
 * @param haStreams number of replicated streams assigned to it (NATS {@code haCount})
 * @param streams number of all streams assigned to it
 */
public record ServerView(
        int peer,
        String name,
        String cluster,
        List<String> tags,
        boolean reporting,
        boolean offline,
        long available,
        int haAssets,
        int haStreams,
        int streams) {
    /** Returns whether the server has a tag, ignoring case. */
    boolean hasTag(String tag) {
        for (String serverTag : tags) {
            if (serverTag.equalsIgnoreCase(tag)) {
                return true;
            }
        }
        return false;
    }
}
