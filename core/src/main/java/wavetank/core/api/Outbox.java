package wavetank.core.api;

import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/** The interface through which a server sends messages to clients and queries subscription interest. */
public interface Outbox {
    /** Sends a response. A response to {@link Inbox#NONE} is dropped. */
    void reply(Inbox to, ApiResponse response);

    /** Delivers a message to a client's inbox or subject. Returns false if there is no subscriber. */
    boolean deliver(Inbox to, Delivery delivery);

    /** Returns whether any subscription in the account matches the subject. */
    boolean hasInterest(String account, String subject);

    /**
     * Returns whether the cluster has gateways to other clusters. Subscription interest propagates across gateways with
     * a delay.
     */
    boolean hasGateways();

    /** Returns whether the inbox's client is still connected and its server is reachable from this one. */
    boolean isConnected(Inbox to);

    /** Publishes an advisory to the account's subscribers. */
    void publish(String account, Advisory.Event event);

    /**
     * Publishes a server-generated message to the account's subscribers and to any of its streams that match the
     * subject.
     */
    void publish(String account, String subject, Headers headers, Payload payload);

    /** Returns an inbox that addresses the account's subscribers on the subject. */
    Inbox inbox(String account, String subject);

    /**
     * Returns whether a subscription exists on exactly this literal subject and, if one is given, in this queue group.
     */
    boolean hasExactInterest(Interest interest);

    /** Registers a listener that runs whenever a matching subscription is added or removed. */
    void addInterestListener(Interest interest, Runnable listener);

    void removeInterestListener(Interest interest, Runnable listener);

    /** The account, subject and queue group of a subscription. {@code queue} is empty for a plain subscription. */
    record Interest(String account, String subject, String queue) {}
}
