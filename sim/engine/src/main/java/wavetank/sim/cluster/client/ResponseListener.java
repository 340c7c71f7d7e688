package wavetank.sim.cluster.client;

import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;

/** What a client gets for a request. */
public interface ResponseListener {
    /** Whom no answer interests. */
    ResponseListener IGNORE = new ResponseListener() {
        @Override
        public void onResponse(Headers headers, Payload payload) {}

        @Override
        public void onNoResponders() {}
    };

    /** An answer. There may be several. */
    void onResponse(Headers headers, Payload payload);

    /** Nobody listens on that subject. */
    void onNoResponders();

    /** A message, or a status, of a consumer. */
    default void onDelivery(Delivery delivery) {}
}
