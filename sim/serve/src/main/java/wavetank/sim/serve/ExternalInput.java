package wavetank.sim.serve;

import java.util.function.Consumer;
import wavetank.sim.wire.ClientOperation;

/**
 * An input to the simulator from a socket, a wall-clock timer or the operator. Connection numbers start at 1 and are
 * unique within one run of {@code wavetank serve}.
 */
sealed interface ExternalInput {
    /** A client has connected to the server with this index. */
    record Connected(long connection, int server) implements ExternalInput {}

    record CommandReceived(long connection, ClientOperation command) implements ExternalInput {}

    /** The client has disconnected or was dropped as a slow consumer. */
    record Disconnected(long connection) implements ExternalInput {}

    /** The connection's authentication timeout has expired. */
    record AuthTimeout(long connection) implements ExternalInput {}

    /** The connection's ping timer has fired. */
    record PingTimer(long connection) implements ExternalInput {}

    /**
     * An HTTP monitoring request.
     *
     * @param connection the connection that gets the response
     * @param target the path and query
     */
    record MonitoringRequest(long connection, int server, String target) implements ExternalInput {}

    /**
     * A new server has opened its listeners.
     *
     * @param httpPort the monitoring port, or 0 if it has none
     */
    record ListenerStarted(int server, int port, int httpPort) implements ExternalInput {}

    /** A control command. The response is passed to {@code callback}. */
    record ControlCommand(String line, Consumer<ControlResponse> callback) implements ExternalInput {}
}
