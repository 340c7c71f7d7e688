package wavetank.sim.cluster.client;

import wavetank.core.server.env.ServerSockets;

/** What a client wants to hear; ends by itself after so many messages if it was told to. */
public final class ClientSubscription {
    private final ProtocolClient client;
    private final String subject;
    private final String queue;
    private final String sid;
    private long limit;
    private long delivered;

    ClientSubscription(ProtocolClient client, String subject, String queue, String sid) {
        this.client = client;
        this.subject = subject;
        this.queue = queue;
        this.sid = sid;
    }

    ProtocolClient client() {
        return client;
    }

    public String subject() {
        return subject;
    }

    /** Empty for one of its own. */
    public String queue() {
        return queue;
    }

    /** The client's name for it. */
    public String sid() {
        return sid;
    }

    void setLimit(long max) {
        limit = max;
    }

    void countDelivery() {
        delivered++;
    }

    /** As monitoring tells it. */
    ServerSockets.Subscription describe() {
        return new ServerSockets.Subscription(subject, queue, sid, delivered, limit);
    }

    boolean isLimitReached() {
        return limit > 0 && delivered >= limit;
    }
}
