package wavetank.sim.serve;

/** The outside as the simulator sees it. */
interface NetworkFrontend {
    /** Bytes for a client. */
    void send(long connection, byte[] bytes);

    /** Ends a connection, after what has been sent or ({@code reset}) at once. */
    void close(long connection, boolean reset);

    /** The answer to a monitoring request. */
    void sendHttpResponse(long connection, MonitoringEndpoint.Response response);

    /** A server has joined; an {@link ExternalInput.ListenerStarted} tells where clients find it. */
    void addServer(int server);

    /** Whether a server, given by its index, takes connections. */
    void setAccepting(int server, boolean accepting);

    /** Whether a server can be asked how it is; one that is about to go can be. */
    void setMonitoringEnabled(int server, boolean enabled);

    /** Whether a server reads what its clients say; what they say meanwhile waits in their sockets. */
    void setReading(int server, boolean reading);
}
