package wavetank.sim.natscli.client;

/** Factory of client connections. */
public interface Dialer {
    /**
     * Server addresses and credentials for a connection.
     *
     * @param servers comma-separated URLs or server names; empty for the default
     * @param user user name; empty for the command's default user
     */
    record Target(String servers, String user, String password, String name) {}

    /**
     * Thrown when the connection cannot be established. The message is that of nats.go, for example
     * {@code nats: Authorization Violation}.
     */
    final class RefusedException extends Exception {
        public RefusedException(String message) {
            super(message);
        }
    }

    CliConnection dial(Target target) throws RefusedException;
}
