package wavetank.core.source;

import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/**
 * The outbox of a consumer that serves a mirror or source. It sends all deliveries to the server that requested them.
 */
public final class SourceOutbox implements Outbox {
    private int targetServer;
    private String deliverSubject;
    private final SourceChannel channel;

    private Runnable interestListener = () -> {};
    private boolean isOpen;
    private boolean awaitsReset;

    SourceOutbox(int targetServer, String deliverSubject, SourceChannel channel) {
        this.targetServer = targetServer;
        this.deliverSubject = deliverSubject;
        this.channel = channel;
    }

    /** Creates the outbox of a durable consumer that has no subscriber yet. */
    public SourceOutbox(SourceChannel channel) {
        this(-1, "", channel);
    }

    /** Registers the subscribing server and subject. Delivery starts after the consumer has been reset. */
    public void awaitReset(int server, String subject) {
        targetServer = server;
        deliverSubject = subject;
        awaitsReset = true;
        isOpen = false;
        interestListener.run();
    }

    /** Starts delivery if the subscriber was waiting for the reset. */
    public void onConsumerReset() {
        if (awaitsReset) {
            awaitsReset = false;
            open();
        }
    }

    /** Stops delivery if the given server is the subscriber. */
    public void close(int server) {
        if (server == targetServer) {
            awaitsReset = false;
            isOpen = false;
            interestListener.run();
        }
    }

    /** Starts delivery. */
    void open() {
        isOpen = true;
        interestListener.run();
    }

    @Override
    public boolean deliver(Inbox to, Delivery delivery) {
        channel.send(targetServer, new SourceMessage.Deliver(deliverSubject, delivery));
        return true;
    }

    @Override
    public Inbox inbox(String account, String subject) {
        return new Inbox(targetServer, 0, 0, subject);
    }

    @Override
    public boolean hasExactInterest(Interest interest) {
        return isOpen && interest.subject().equals(deliverSubject);
    }

    @Override
    public void reply(Inbox to, ApiResponse response) {}

    @Override
    public boolean hasInterest(String account, String subject) {
        return false;
    }

    @Override
    public boolean hasGateways() {
        return false;
    }

    @Override
    public boolean isConnected(Inbox to) {
        return isOpen;
    }

    @Override
    public void publish(String account, Advisory.Event event) {}

    @Override
    public void publish(String account, String subject, Headers headers, Payload payload) {}

    @Override
    public void addInterestListener(Interest interest, Runnable listener) {
        interestListener = listener;
    }

    @Override
    public void removeInterestListener(Interest interest, Runnable listener) {}
}
