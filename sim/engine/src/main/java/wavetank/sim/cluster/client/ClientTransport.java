package wavetank.sim.cluster.client;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;

import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.ClusterObserver;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;

/** What goes from clients to their servers and back, and how long it takes. */
public final class ClientTransport {
    private final SimCluster cluster;
    private final SubjectRouter router;

    public ClientTransport(SimCluster cluster, SubjectRouter router) {
        this.cluster = cluster;
        this.router = router;
    }

    /** A client says something to its server. */
    void sendToServer(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        observer().onClientSend(cluster.now(), client.user(), subject);
        notifyRequestSent(client, subject, headers, payload, reply);
        SimServer server = cluster.servers().get(client.server());
        Runnable route =
                () -> cluster.whenAwake(server, () -> router.onClientMessage(client, subject, headers, payload, reply));
        int incarnation = server.startCount();
        Runnable arrival = () -> {
            if (server.startCount() == incarnation) { // the connection has ended with the process that it led to
                cluster.overload().runOrQueue(server, route);
            }
        };
        int bytes = subject.length() + headers.size() + payload.size();
        cluster.loop().at(arrivalTime(client, true, bytes), () -> cluster.clientLinks()
                .toServer(client.server(), arrival));
    }

    /** A client sends something. */
    void notifyRequestSent(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        observer().onRequest(cluster.now(), client, reply.request(), subject, headers, payload);
    }

    /** An answer is on its way from a client's server to the client. */
    void sendToClient(SimClient client, long request, int from, ApiResponse response, Payload payload) {
        sendToClient(client, 0, payload.size(), () -> {
            observer().onResponse(cluster.now(), client, request, from, response);
            client.onResponse(request, Headers.NONE, payload);
        });
    }

    /** A message of a consumer, or one that was asked for, is on its way from a client's server to the client. */
    void sendToClient(SimClient client, long request, int from, Delivery message) {
        sendToClient(client, 0, message.size(), () -> {
            observer().onDeliveryReceived(cluster.now(), client, request, from, message);
            client.onDelivery(request, message);
        });
    }

    void sendToClient(SimClient client, Runnable arrival) {
        sendToClient(client, 0, 0, arrival);
    }

    /** Not before {@code earliest}; gives when. */
    long sendToClient(SimClient client, long earliest, int bytes, Runnable arrival) {
        long at = Math.max(earliest, arrivalTime(client, false, bytes));
        cluster.loop().at(at, () -> cluster.clientLinks().fromServer(client.server(), arrival));
        return at;
    }

    /** When so many bytes arrive that leave now. */
    private long arrivalTime(SimClient client, boolean toServer, int bytes) {
        long now = cluster.now();
        long bits = cluster.random().bits(RandomStream.LATENCY, SimCluster.NO_GROUP - 1, client.id(), now);
        long latency = cluster.spec().network().client().sample(bits);
        return client.channel(toServer)
                .arrivalTime(now, latency, bytes, cluster.clientLinks().impairment());
    }

    /** As the servers measure it; the same for all of a client's life. */
    long roundTripNanos(SimClient client) {
        long bits = cluster.random().bits(RandomStream.CLIENT, client.id(), client.connectedAt(), 0);
        return 2 * cluster.spec().network().client().sample(bits) * NANOS_PER_MICRO;
    }

    /** Usually, µs. */
    public long medianLatency() {
        return cluster.spec().network().client().sample(SimCluster.MEDIAN_BITS);
    }

    private ClusterObserver observer() {
        return cluster.runtime().observer();
    }
}
