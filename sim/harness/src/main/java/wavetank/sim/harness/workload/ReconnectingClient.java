package wavetank.sim.harness.workload;

import static wavetank.core.kernel.Micros.SECOND;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.model.WorkloadSpec;

/**
 * A workload client that reconnects automatically. Two seconds after a disconnect, it connects to the first reachable
 * server, starting with the one that it used last.
 */
final class ReconnectingClient {
    private static final long RECONNECT_DELAY = 2 * SECOND;

    private final RunContext context;
    private final WorkloadSpec.Common workload;
    private final String user;
    private final Consumer<SimClient> onConnect;
    private int preferredServer;
    private boolean reconnectEnabled;
    private @Nullable SimClient current;

    /**
     * Creates a client that is not connected yet.
     *
     * @param preferredServer index of the server to try first
     * @param onConnect called with each new connection
     */
    ReconnectingClient(
            RunContext context,
            WorkloadSpec.Common workload,
            String user,
            int preferredServer,
            Consumer<SimClient> onConnect) {
        this.context = context;
        this.workload = workload;
        this.user = user;
        this.preferredServer = preferredServer;
        this.onConnect = onConnect;
    }

    /** Returns the current connection, or null while disconnected. */
    @Nullable
    SimClient currentOrNull() {
        return current;
    }

    void open() {
        reconnectEnabled = true;
        if (current == null) {
            connect();
        }
    }

    /** Disables reconnection but keeps the current connection open for responses in flight. */
    void stopReconnecting() {
        reconnectEnabled = false;
    }

    void close() {
        reconnectEnabled = false;
        SimClient client = current;
        if (client != null) {
            client.close();
            current = null;
        }
    }

    private void connect() {
        if (!reconnectEnabled || current != null) {
            return;
        }
        SimServer server = nextReachableServer().orElse(null);
        if (server == null) {
            connectLater();
            return;
        }
        preferredServer = server.index();
        SimClient client = context.cluster().connect(server, workload.account(), user);
        current = client;
        client.setDisconnectListener(c -> {
            current = null;
            connectLater();
        });
        onConnect.accept(client);
    }

    private void connectLater() {
        context.cluster().loop().at(context.cluster().now() + RECONNECT_DELAY, this::connect);
    }

    private Optional<SimServer> nextReachableServer() {
        List<SimServer> servers = context.cluster().servers();
        for (int i = 0; i < servers.size(); i++) {
            SimServer server = servers.get((preferredServer + i) % servers.size());
            if (context.cluster().isReachable(server)) {
                return Optional.of(server);
            }
        }
        return Optional.empty();
    }
}
