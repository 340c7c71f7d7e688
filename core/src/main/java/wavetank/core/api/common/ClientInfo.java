package wavetank.core.api.common;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The client behind a request, as carried in the {@code Nats-Request-Info} header.
 *
 * @param account the account that owns the requested stream or consumer
 * @param cluster the cluster of the server that the client is connected to
 * @param alternates other clusters, nearest first
 * @param session the client's connection, or null if not needed
 */
public record ClientInfo(
        String account, String user, String cluster, List<String> alternates, @Nullable ClientSession session) {
    public ClientInfo(String account, String user, String cluster, List<String> alternates) {
        this(account, user, cluster, alternates, null);
    }
}
