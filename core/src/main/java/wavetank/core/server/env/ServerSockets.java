package wavetank.core.server.env;

import java.util.List;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.subject.Subjects;

/** The network connections of a server process. Times are in virtual µs. */
public interface ServerSockets {
    /** A server without connections. */
    ServerSockets NONE = new ServerSockets() {
        @Override
        public List<Client> clients() {
            return List.of();
        }

        @Override
        public List<ClosedClient> closedClients() {
            return List.of();
        }

        @Override
        public long totalConnections() {
            return 0;
        }

        @Override
        public DataStats receivedFromClosedClients() {
            return DataStats.NONE;
        }

        @Override
        public DataStats receivedFromClosedClients(String account) {
            return DataStats.NONE;
        }

        @Override
        public DataStats sentToClosedClients() {
            return DataStats.NONE;
        }

        @Override
        public DataStats sentToClosedClients(String account) {
            return DataStats.NONE;
        }

        @Override
        public List<Peer> peers() {
            return List.of();
        }

        @Override
        public boolean kick(long clientId) {
            return false;
        }
    };

    /**
     * A client connection.
     *
     * @param id connection id
     * @param name name sent by the client library; like {@code lang} and {@code version}, it may be empty
     * @param subscriptions in creation order
     */
    record Client(
            long id,
            String account,
            String user,
            String name,
            String lang,
            String version,
            int port,
            long connectedAt,
            long lastActivity,
            long rttMicros,
            DataStats in,
            DataStats out,
            List<Subscription> subscriptions) {
        /** Returns whether any subscription matches the subject. */
        public boolean subscribesTo(String subject) {
            return subscriptions.stream().anyMatch(subscription -> Subjects.matches(subscription.subject(), subject));
        }
    }

    /**
     * A client subscription.
     *
     * @param queue queue group, or empty
     * @param sid subscription id chosen by the client
     * @param msgs number of messages delivered
     * @param max auto-unsubscribe limit, or 0 for none
     */
    record Subscription(String subject, String queue, String sid, long msgs, long max) {}

    /** A closed client connection, with its close time and the NATS text for the reason ({@code ClosedState}). */
    record ClosedClient(Client client, long closedAt, String reason) {}

    /** A connection to another server. */
    record Peer(int index, String id, long connectedAt, long rttMicros) {}

    /** Returns the open client connections, sorted by id. */
    List<Client> clients();

    /** Returns the most recently closed client connections, oldest first. */
    List<ClosedClient> closedClients();

    /** Returns the number of client connections since the process started. */
    long totalConnections();

    /** Returns the traffic received on closed client connections. */
    DataStats receivedFromClosedClients();

    /** Returns the traffic received on the closed client connections of one account. */
    DataStats receivedFromClosedClients(String account);

    /** Returns the traffic sent on closed client connections. */
    DataStats sentToClosedClients();

    /** Returns the traffic sent on the closed client connections of one account. */
    DataStats sentToClosedClients(String account);

    /** Returns the connections to other servers, sorted by index. */
    List<Peer> peers();

    /** Closes a client connection. Returns false if there is no connection with this id. */
    boolean kick(long clientId);
}
