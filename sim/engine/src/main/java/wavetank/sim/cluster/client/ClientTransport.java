package wavetank.sim.cluster.client;

import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.kernel.Micros;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.raft.MultiRaftRuntime;
import wavetank.sim.cluster.raft.OverloadModel;
import wavetank.sim.loop.EventLoop;
import wavetank.sim.net.Latency;
import wavetank.sim.wire.HeaderBlock;

/**
 * Carries messages between clients and their servers, and passes every client message to the {@link SubjectRouter}.
 *
 * <p>It applies latency and link faults to simulated clients. Messages from external clients that speak the NATS
 * protocol ({@link ProtocolClient}) have already crossed a socket, so they are routed immediately.
 */
public final class ClientTransport {
    /**
     * Used in place of a Raft group id when sampling latency, so that client links and server links get independent
     * random values.
     */
    private static final int CLIENT_LATENCY_KEY = Host.NO_GROUP - 1;

    private final EventLoop loop;
    private final RandomSource random;
    private final OverloadModel overload;
    private final Latency latency;
    private final ClientLinks links;
    private final ClientRegistry clients;
    private final SubjectRouter router;

    public ClientTransport(
            MultiRaftRuntime runtime,
            Latency latency,
            ClientLinks links,
            ClientRegistry clients,
            SubjectRouter router) {
        this.loop = runtime.loop();
        this.random = runtime.random();
        this.overload = runtime.overload();
        this.latency = latency;
        this.links = links;
        this.clients = clients;
        this.router = router;
    }

    long now() {
        return loop.now();
    }

    ClientObserver observer() {
        return router.observer();
    }

    InterestTable interestTable(SimClient client) {
        return router.interestTable(client.server());
    }

    // ---- connections

    /**
     * Connects a client to a server.
     *
     * @param id an id from {@link ClientRegistry#nextId}
     */
    public SimClient connect(long id, Host server, String account, String user, ClientLibrary library) {
        SimClient client = new SimClient(id, this, random, server, account, user, library);
        clients.add(client);
        return client;
    }

    void close(SimClient client, String reason) {
        clients.remove(client, reason);
    }

    /** Returns the round-trip time that servers report for the client; constant for the life of the connection. */
    long roundTripNanos(SimClient client) {
        long bits = random.bits(RandomStream.CLIENT, client.id(), client.connectedAt(), 0);
        return 2 * latency.sample(bits) * Micros.NANOS_PER_MICRO;
    }

    // ---- to the server

    /**
     * Sends a simulated client's message to its server. The message is lost if the server restarts before it arrives.
     */
    void sendToServer(ClientMessage message) {
        observeSend(message);
        SimClient client = message.sender();
        Host server = client.host();
        int incarnation = server.incarnation();
        Runnable arrival = () -> {
            if (server.incarnation() == incarnation) {
                overload.runOrQueue(server, () -> server.runInProcess(() -> onArrival(message)));
            }
        };
        int bytes = message.subject().length()
                + message.headers().size()
                + message.payload().size();
        loop.at(arrivalTime(client, true, bytes), () -> links.toServer(server.index(), arrival));
    }

    private void onArrival(ClientMessage message) {
        SimClient client = message.sender();
        client.countInbound(message.headers().size() + message.payload().size());
        if (!router.route(message) && !message.reply().isNone()) {
            sendToClient(
                    client, 0, 0, () -> client.onNoResponders(message.reply().request()));
        }
    }

    /**
     * Routes a message that the server has read from a {@link ProtocolClient}, and returns whether its subject has a
     * subscriber.
     */
    boolean onProtocolMessage(SimClient client, RoutedMessage encoded) {
        Inbox reply = encoded.reply().isEmpty()
                ? Inbox.NONE
                : router.subjectInbox(client.server(), client.account(), encoded.reply());
        Headers headers = HeaderBlock.parse(encoded.headerBlock());
        ClientMessage message =
                new ClientMessage(client, encoded.subject(), headers, Payload.of(encoded.body()), reply, encoded);
        observeSend(message);
        return router.route(message);
    }

    private void observeSend(ClientMessage message) {
        SimClient client = message.sender();
        observer().onClientSend(now(), client.user(), message.subject());
        observer()
                .onRequest(
                        now(),
                        client,
                        message.reply().request(),
                        message.subject(),
                        message.headers(),
                        message.payload());
    }

    // ---- to the client

    /**
     * Schedules {@code arrival} for the time at which a message reaches the client, but no earlier than
     * {@code earliest}. Returns the scheduled time.
     */
    long sendToClient(SimClient client, long earliest, int bytes, Runnable arrival) {
        long at = Math.max(earliest, arrivalTime(client, false, bytes));
        loop.at(at, () -> links.fromServer(client.server(), arrival));
        return at;
    }

    /** Returns the arrival time of a message of this size that is sent now. */
    private long arrivalTime(SimClient client, boolean toServer, int bytes) {
        long delay = latency.sample(random.bits(RandomStream.LATENCY, CLIENT_LATENCY_KEY, client.id(), now()));
        return client.channel(toServer).arrivalTime(now(), delay, bytes, links.impairment());
    }
}
