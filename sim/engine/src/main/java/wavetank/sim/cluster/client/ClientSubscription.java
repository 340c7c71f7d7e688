package wavetank.sim.cluster.client;

import wavetank.core.server.env.ServerSockets;

/** A client's subscription to a subject, optionally limited to a number of messages. */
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

    /** Returns the queue group, or an empty string for a plain subscription. */
    public String queue() {
        return queue;
    }

    /** Returns the subscription id chosen by the client. */
    public String sid() {
        return sid;
    }

    void setLimit(long max) {
        limit = max;
    }

    void countDelivery() {
        delivered++;
    }

    /** Returns the subscription as monitoring reports it. */
    ServerSockets.Subscription describe() {
        return new ServerSockets.Subscription(subject, queue, sid, delivered, limit);
    }

    boolean isLimitReached() {
        return limit > 0 && delivered >= limit;
    }
}
