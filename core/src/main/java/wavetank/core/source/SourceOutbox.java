package wavetank.core.source;

import wavetank.core.api.Advisory;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/** Where a consumer puts what a copy shall get: all goes to the one server that asked for it. */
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

    /** For a durable consumer, to which nobody listens yet. */
    public SourceOutbox(SourceChannel channel) {
        this(-1, "", channel);
    }

    /** That server listens, at that subject, and gets nothing before the consumer has begun anew. */
    public void awaitReset(int server, String subject) {
        targetServer = server;
        deliverSubject = subject;
        awaitsReset = true;
        isOpen = false;
        interestListener.run();
    }

    /** The consumer has begun anew. */
    public void onConsumerReset() {
        if (awaitsReset) {
            awaitsReset = false;
            open();
        }
    }

    /** That server does not listen any more. */
    public void close(int server) {
        if (server == targetServer) {
            awaitsReset = false;
            isOpen = false;
            interestListener.run();
        }
    }

    /** The reader knows of the consumer: it listens from now on. */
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
