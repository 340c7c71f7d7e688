package wavetank.sim.run.command;

import com.google.common.base.Splitter;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.client.ClientLibrary;
import wavetank.sim.cluster.client.SimClient;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.Dialer;

/** Connects the {@code nats} CLI to the simulated cluster. */
public final class SimDialer implements Dialer {
    private static final String NO_SERVERS_ERROR = "nats: no servers available for connection";
    private static final String DEFAULT_CLIENT_NAME = "NATS CLI Version v0.4.0";
    private static final String WIRE_CLIENT_NAME = "NATS CLI Version 0.4.0";
    private static final String AUTHORIZATION_ERROR = "nats: Authorization Violation";

    private final SimCluster cluster;
    private final Supplier<Optional<SimServer>> defaultServer;
    private @Nullable SimConnection lastConnection;

    /**
     * Creates a dialer.
     *
     * @param defaultServer supplies the server to connect to when the command names none
     */
    public SimDialer(SimCluster cluster, Supplier<Optional<SimServer>> defaultServer) {
        this.cluster = cluster;
        this.defaultServer = defaultServer;
    }

    @Override
    public CliConnection dial(Target target) throws RefusedException {
        SimServer server = findServer(target.servers()).orElseThrow(() -> new RefusedException(NO_SERVERS_ERROR));
        String account = cluster.accountOf(target.user(), target.password());
        if (account == null) {
            throw new RefusedException(AUTHORIZATION_ERROR);
        }
        SimConnection connection =
                new SimConnection(cluster, connect(server, account, target), () -> findServer(target.servers())
                        // clients learn of all servers, so they can reconnect to any of them
                        .or(() -> cluster.firstReachable())
                        .map(other -> connect(other, account, target)));
        lastConnection = connection;
        return connection;
    }

    private SimClient connect(SimServer server, String account, Target target) {
        return cluster.connect(server, account, target.user(), clientLibrary(target.name()));
    }

    /**
     * Returns the client information sent in CONNECT. If the name is the CLI's default, its version number is sent
     * without the {@code v} prefix.
     */
    private static ClientLibrary clientLibrary(String name) {
        return new ClientLibrary(name.equals(DEFAULT_CLIENT_NAME) ? WIRE_CLIENT_NAME : name, "go", "1.51.0");
    }

    /**
     * Closes the command's connection unless it stays subscribed in the background.
     *
     * @return true if the connection stays open; call {@link #close} to close it later
     */
    public boolean finishCommand() {
        SimConnection connection = lastConnection;
        if (connection != null && connection.isInBackground()) {
            return true;
        }
        close();
        return false;
    }

    /** Closes the connection and its subscriptions. */
    void close() {
        SimConnection connection = lastConnection;
        lastConnection = null;
        if (connection != null) {
            connection.close();
        }
    }

    private Optional<SimServer> findServer(String servers) {
        if (servers.isEmpty()) {
            return defaultServer.get();
        }
        for (String url : Splitter.on(',').split(servers)) {
            Optional<SimServer> server = findByUrl(url.strip());
            if (server.isPresent()) {
                return server;
            }
        }
        return Optional.empty();
    }

    /** Finds a reachable server by the host of a URL or by its name. {@code localhost} means the default server. */
    private Optional<SimServer> findByUrl(String url) {
        String host =
                url.replaceFirst("^[a-z]+://", "").replaceFirst("^[^@]*@", "").replaceFirst(":\\d+$", "");
        if (host.equals("localhost") || host.equals("127.0.0.1")) {
            return defaultServer.get();
        }
        SimServer server = cluster.server(host);
        return server != null && cluster.isReachable(server) ? Optional.of(server) : Optional.empty();
    }
}
