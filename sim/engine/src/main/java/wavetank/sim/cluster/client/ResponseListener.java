package wavetank.sim.cluster.client;

import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/** Callback for the responses to one request of a {@link SimClient}. */
public interface ResponseListener {
    /** A listener that ignores all responses. */
    ResponseListener IGNORE = new ResponseListener() {
        @Override
        public void onResponse(Headers headers, Payload payload) {}

        @Override
        public void onNoResponders() {}
    };

    /** Called for each response; a request may get several. */
    void onResponse(Headers headers, Payload payload);

    /** Called if the request subject has no interest. */
    void onNoResponders();

    /** Called for each message or status that a consumer sends to the request's inbox. */
    default void onDelivery(Delivery delivery) {}
}
