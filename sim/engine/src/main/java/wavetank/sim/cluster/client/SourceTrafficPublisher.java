package wavetank.sim.cluster.client;

import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.sim.json.RequestWriter;

/**
 * Makes one server's mirror and source traffic visible to subscribers.
 *
 * <p>Real servers publish this traffic on subjects in the stream's account, so wildcard subscribers receive it. The
 * simulator sends it directly between servers and publishes a copy to clients, but not to streams.
 */
public final class SourceTrafficPublisher {
    private static final String CREATE_PREFIX = "$JS.API.CONSUMER.CREATE.";
    private static final String REPLY_PREFIX = "$JSC.R.";
    private static final Headers API_LEVEL_HEADER = Headers.of("Nats-Required-Api-Level", "4");

    private final InterestTable interest;

    public SourceTrafficPublisher(InterestTable interest) {
        this.interest = interest;
    }

    public void publishConsumerCreate(String account, ApiRequest.ConsumerCreate request) {
        String subject = CREATE_PREFIX + request.stream();
        if (hasInterest(account, subject)) {
            String deliverSubject = request.config().deliverSubject();
            String reply = REPLY_PREFIX + deliverSubject.substring(deliverSubject.lastIndexOf('.') + 1);
            publish(account, subject, subject, reply, API_LEVEL_HEADER, RequestWriter.sourceConsumerCreate(request));
        }
    }

    public void publishDelivery(String account, String deliverSubject, Delivery delivery) {
        if (hasInterest(account, deliverSubject)) {
            String subject = delivery.isStatus() ? deliverSubject : delivery.subject();
            publish(account, deliverSubject, subject, delivery.reply(), delivery.headers(), delivery.payload());
        }
    }

    private boolean hasInterest(String account, String target) {
        return interest.hasInterest(account, target);
    }

    private void publish(
            String account, String target, String subject, String reply, Headers headers, Payload payload) {
        interest.publish(null, account, RoutedMessage.of(target, subject, reply, headers, payload.toBytes()));
    }
}
