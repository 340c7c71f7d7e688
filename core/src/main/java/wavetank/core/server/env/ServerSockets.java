package wavetank.core.server.env;

import java.util.List;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.subject.Subjects;

/** The connections of a server's process, as its machine sees them. Times are virtual µs. */
public interface ServerSockets {
    /** A server without any. */
    ServerSockets NONE = new ServerSockets() {
        @Override
        public List<Client> clients() {
            return List.of();
        }

        @Override
        public List<ClosedClient> closed() {
            return List.of();
        }

        @Override
        public long totalConnections() {
            return 0;
        }

        @Override
        public DataStats closedClientsIn() {
            return DataStats.NONE;
        }

        @Override
        public DataStats closedClientsIn(String account) {
            return DataStats.NONE;
        }

        @Override
        public DataStats closedClientsOut() {
            return DataStats.NONE;
        }

        @Override
        public DataStats closedClientsOut(String account) {
            return DataStats.NONE;
        }

        @Override
        public List<Peer> peers() {
            return List.of();
        }

        @Override
        public boolean kick(long client) {
            return false;
        }
    };

    /**
     * A client that is connected.
     *
     * @param id number of its connection
     * @param name what its library calls itself, may be empty; so may language and version
     * @param subscriptions in the order in which they were made
     */
    record Client(
            long id,
            String account,
            String user,
            String name,
            String lang,
            String version,
            int port,
            long since,
            long lastActivity,
            long rttMicros,
            DataStats in,
            DataStats out,
            List<Subscription> subscriptions) {
        /** Whether it listens to a subject that the filter has in it. */
        public boolean subscribesTo(String filter) {
            return subscriptions.stream().anyMatch(subscription -> Subjects.matches(subscription.subject(), filter));
        }
    }

    /**
     * What a client listens to.
     *
     * @param queue empty: by itself
     * @param sid the client's name for it
     * @param msgs how many messages it has got
     * @param max how many it gets before it ends; 0: without end
     */
    record Subscription(String subject, String queue, String sid, long msgs, long max) {}

    /** A client as it was when its connection ended, when that was, and why in NATS's words ({@code ClosedState}). */
    record ClosedClient(Client client, long stop, String reason) {}

    /** Another server that is connected. */
    record Peer(int index, String id, long since, long rttMicros) {}

    /** Its clients, in order of their numbers. */
    List<Client> clients();

    /** Those that are gone, the latest last; after very many the first ones are forgotten. */
    List<ClosedClient> closed();

    /** How many clients have connected since the process started. */
    long totalConnections();

    /** What clients that are gone had sent. */
    DataStats closedClientsIn();

    /** The same of one account's. */
    DataStats closedClientsIn(String account);

    /** What clients that are gone had got. */
    DataStats closedClientsOut();

    /** The same of one account's. */
    DataStats closedClientsOut(String account);

    /** The servers that it has a connection to, in order of their indices. */
    List<Peer> peers();

    /** Breaks a client's connection; returns false if there is none. */
    boolean kick(long client);
}
