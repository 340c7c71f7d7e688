package wavetank.sim.serve;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.server.JetStreamServer;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.json.InfoMessage;
import wavetank.sim.wire.ClientOperationParser;

/** Builds the servers' {@code INFO} messages, including their connect URLs. */
final class InfoMessages {
    static final String HOST = "127.0.0.1";

    private static final String SYSTEM_ACCOUNT = "$SYS";

    private final SimCluster cluster;
    private final List<Integer> ports;

    /**
     * Creates the message factory for a cluster.
     *
     * @param ports client port by server index
     */
    InfoMessages(SimCluster cluster, List<Integer> ports) {
        this.cluster = cluster;
        this.ports = new ArrayList<>(ports);
    }

    /** Adds the client port of a server that has joined. Ports must be added in order of server index. */
    void addPort(int port) {
        ports.add(port);
    }

    /**
     * Returns the INFO for a connection.
     *
     * @param account the client's account, or an empty string before authentication
     */
    InfoMessage create(SimServer server, long clientId, String account) {
        JetStreamServer process = server.serverOrNull();
        return new InfoMessage(
                process == null ? "" : process.spec().id(),
                server.name(),
                server.release().toString(),
                HOST,
                ports.get(server.index()),
                ClientOperationParser.MAX_PAYLOAD,
                clientId,
                server.cluster(),
                connectUrls(server),
                isLameDuck(server),
                account,
                account.equals(SYSTEM_ACCOUNT));
    }

    /**
     * Returns the server's own address, unless it is in lame-duck mode, followed by those of the connected servers of
     * its cluster (NATS {@code updateServerINFOAndSendINFOToClients}).
     */
    List<String> connectUrls(SimServer server) {
        List<String> addresses = new ArrayList<>();
        if (!isLameDuck(server) && hasAddress(server)) {
            addresses.add(address(server));
        }
        for (SimServer other : cluster.connectedTo(server)) {
            if (other.cluster().equals(server.cluster()) && hasAddress(other)) {
                addresses.add(address(other));
            }
        }
        return addresses;
    }

    static boolean isLameDuck(SimServer server) {
        return server.state() == ServerState.LAME_DUCK;
    }

    /** Returns false for a server that has just joined and has no listener yet. */
    private boolean hasAddress(SimServer server) {
        return server.index() < ports.size();
    }

    private String address(SimServer server) {
        return HOST + ":" + ports.get(server.index());
    }
}
