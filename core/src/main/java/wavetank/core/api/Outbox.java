package wavetank.core.api;

import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/** Where a server puts what clients shall get. */
public interface Outbox {
    /** Sends an answer; {@link Inbox#NONE} swallows it. */
    void reply(Inbox to, ApiResponse response);

    /** Sends a message of a stream to a client's inbox or subject; false when nobody listens there. */
    boolean deliver(Inbox to, Delivery delivery);

    /** Whether somebody of that account listens where this would be published. */
    boolean hasInterest(String account, String subject);

    /** Whether there are other clusters: who listens there is not always known at once. */
    boolean hasGateways();

    /** Whether the client that waits for an answer there has its connection still, and this server one to the client's own. */
    boolean isConnected(Inbox to);

    /** Tells all who listen in that account. */
    void publish(String account, Advisory.Event event);

    /** A message of the server's own, to all who listen in that account, its streams among them. */
    void publish(String account, String subject, Headers headers, Payload payload);

    /** Whoever of that account listens on a subject. */
    Inbox inbox(String account, String subject);

    /** Whether somebody has subscribed to exactly that: the subject without wildcards, and the queue group if there is one. */
    boolean hasExactInterest(Interest interest);

    /** From now on {@code listener} is run whenever somebody has begun to listen there, or has ceased to. */
    void addInterestListener(Interest interest, Runnable listener);

    void removeInterestListener(Interest interest, Runnable listener);

    /** What a client subscribes to; {@code queue} empty: for itself. */
    record Interest(String account, String subject, String queue) {}
}
