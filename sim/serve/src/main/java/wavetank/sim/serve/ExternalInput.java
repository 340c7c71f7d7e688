package wavetank.sim.serve;

import java.util.function.Consumer;
import wavetank.sim.wire.ClientOperation;

/** What comes from outside; {@code connection} numbers count from 1 over the whole session. */
sealed interface ExternalInput {
    /** Somebody has connected to a server, given by its index. */
    record Connected(long connection, int server) implements ExternalInput {}

    record CommandReceived(long connection, ClientOperation command) implements ExternalInput {}

    /** The client has gone, or was too slow. */
    record Disconnected(long connection) implements ExternalInput {}

    /** A connection has been open for as long as a client may take to say who it is. */
    record AuthTimeout(long connection) implements ExternalInput {}

    /** Time to see whether the client is still there. */
    record PingTimer(long connection) implements ExternalInput {}

    /** A monitoring request to a server, {@code target} its path and query; {@code connection}: where the answer goes. */
    record MonitoringRequest(long connection, int server, String target) implements ExternalInput {}

    /** A server that has joined listens for clients there, and there (0: nowhere) for those who want to know how it is. */
    record ListenerStarted(int server, int port, int httpPort) implements ExternalInput {}

    /** An operator's line; the answer is given to {@code callback}. */
    record ControlCommand(String line, Consumer<ControlResponse> callback) implements ExternalInput {}
}
