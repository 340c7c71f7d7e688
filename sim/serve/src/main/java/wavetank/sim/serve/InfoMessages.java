package wavetank.sim.serve;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.server.JetStreamServer;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.host.ServerState;
import wavetank.sim.json.InfoMessage;
import wavetank.sim.wire.ClientOperationParser;

/** What servers say of themselves in {@code INFO}, and at which addresses they and the others are to be found. */
final class InfoMessages {
    static final String HOST = "127.0.0.1";

    private static final String SYSTEM_ACCOUNT = "$SYS";

    private final SimCluster cluster;
    private final List<Integer> ports;

    /** {@code ports}: by server. */
    InfoMessages(SimCluster cluster, List<Integer> ports) {
        this.cluster = cluster;
        this.ports = new ArrayList<>(ports);
    }

    /** The next server that has joined listens there. */
    void addPort(int port) {
        ports.add(port);
    }

    /** {@code account}: empty until it is settled whose the connection is. */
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

    /** Its own address first, unless it is about to go; then those of its cluster that it has routes to (NATS {@code updateServerINFOAndSendINFOToClients}). */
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

    /** One that has just joined has none yet. */
    private boolean hasAddress(SimServer server) {
        return server.index() < ports.size();
    }

    private String address(SimServer server) {
        return HOST + ":" + ports.get(server.index());
    }
}
