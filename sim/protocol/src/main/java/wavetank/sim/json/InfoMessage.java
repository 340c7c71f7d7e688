package wavetank.sim.json;

import java.util.List;

/**
 * The client-facing fields of a server's {@code INFO} (NATS {@code Info}).
 *
 * @param account the connection's account, or empty before authentication
 * @param lameDuck whether the server is in lame duck mode
 */
public record InfoMessage(
        String serverId,
        String serverName,
        String version,
        String host,
        int port,
        int maxPayload,
        long clientId,
        String cluster,
        List<String> connectUrls,
        boolean lameDuck,
        String account,
        boolean systemAccount) {
    public InfoMessage {
        connectUrls = List.copyOf(connectUrls);
    }
}
