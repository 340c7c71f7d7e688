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

/** Carries messages between clients and their servers, applying latency and link faults. */
public final class ClientTransport {
    private final SimCluster cluster;
    private final SubjectRouter router;

    public ClientTransport(SimCluster cluster, SubjectRouter router) {
        this.cluster = cluster;
        this.router = router;
    }

    /** Sends a message from a client to its server. */
    void sendToServer(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        observer().onClientSend(cluster.now(), client.user(), subject);
        notifyRequestSent(client, subject, headers, payload, reply);
        SimServer server = cluster.servers().get(client.server());
        Runnable route =
                () -> cluster.whenAwake(server, () -> router.onClientMessage(client, subject, headers, payload, reply));
        int incarnation = server.startCount();
        Runnable arrival = () -> {
            if (server.startCount() == incarnation) { // A connection does not survive a restart of its server.
                cluster.overload().runOrQueue(server, route);
            }
        };
        int bytes = subject.length() + headers.size() + payload.size();
        cluster.loop().at(arrivalTime(client, true, bytes), () -> cluster.clientLinks()
                .toServer(client.server(), arrival));
    }

    /** Notifies the observer that a client has sent a message. */
    void notifyRequestSent(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        observer().onRequest(cluster.now(), client, reply.request(), subject, headers, payload);
    }

    /** Sends a response from the client's server to the client. */
    void sendToClient(SimClient client, long request, int from, ApiResponse response, Payload payload) {
        sendToClient(client, 0, payload.size(), () -> {
            observer().onResponse(cluster.now(), client, request, from, response);
            client.onResponse(request, Headers.NONE, payload);
        });
    }

    /** Sends a consumer delivery or a direct get result from the client's server to the client. */
    void sendToClient(SimClient client, long request, int from, Delivery message) {
        sendToClient(client, 0, message.size(), () -> {
            observer().onDeliveryReceived(cluster.now(), client, request, from, message);
            client.onDelivery(request, message);
        });
    }

    void sendToClient(SimClient client, Runnable arrival) {
        sendToClient(client, 0, 0, arrival);
    }

    /** Schedules {@code arrival} no earlier than {@code earliest} and returns the arrival time. */
    long sendToClient(SimClient client, long earliest, int bytes, Runnable arrival) {
        long at = Math.max(earliest, arrivalTime(client, false, bytes));
        cluster.loop().at(at, () -> cluster.clientLinks().fromServer(client.server(), arrival));
        return at;
    }

    /** Returns the arrival time of a message of this size that is sent now. */
    private long arrivalTime(SimClient client, boolean toServer, int bytes) {
        long now = cluster.now();
        long bits = cluster.random().bits(RandomStream.LATENCY, SimCluster.NO_GROUP - 1, client.id(), now);
        long latency = cluster.spec().network().client().sample(bits);
        return client.channel(toServer)
                .arrivalTime(now, latency, bytes, cluster.clientLinks().impairment());
    }

    /** Returns the round-trip time that servers report for the client; constant for the life of the connection. */
    long roundTripNanos(SimClient client) {
        long bits = cluster.random().bits(RandomStream.CLIENT, client.id(), client.connectedAt(), 0);
        return 2 * cluster.spec().network().client().sample(bits) * NANOS_PER_MICRO;
    }

    /** Returns the median one-way latency in µs. */
    public long medianLatency() {
        return cluster.spec().network().client().sample(SimCluster.MEDIAN_BITS);
    }

    private ClusterObserver observer() {
        return cluster.runtime().observer();
    }
}
