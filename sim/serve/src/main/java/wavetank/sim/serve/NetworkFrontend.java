package wavetank.sim.serve;

/**
 * The interface through which the simulator writes to and controls the real sockets. Servers are identified by index.
 */
interface NetworkFrontend {
    /** Sends bytes to a client. */
    void send(long connection, byte[] bytes);

    /** Closes a connection after its pending output, or immediately if {@code reset} is true. */
    void close(long connection, boolean reset);

    /** Sends the response to a monitoring request. */
    void sendHttpResponse(long connection, MonitoringEndpoint.Response response);

    /** Opens the listeners of a new server. An {@link ExternalInput.ListenerStarted} input later reports the ports. */
    void addServer(int server);

    /** Sets whether the server accepts client connections. */
    void setAccepting(int server, boolean accepting);

    /** Sets whether the server accepts monitoring requests. A server that is shutting down still does. */
    void setMonitoringEnabled(int server, boolean enabled);

    /** Sets whether the server reads from its clients. Unread data waits in the sockets. */
    void setReading(int server, boolean reading);
}
