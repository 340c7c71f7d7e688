package wavetank.sim.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the cluster-wide index of stream leader subscriptions. */
final class StreamSubscriptionsTest {
    private final StreamSubscriptions streams = new StreamSubscriptions();

    @Test
    void matchesWildcardsWithinOneAccount() {
        streams.subscribe(0, "APP", "orders.>");
        streams.subscribe(2, "APP", "orders.new");
        streams.subscribe(1, "OTHER", "orders.new");

        assertThat(streams.matchingServers("APP", "orders.new")).isEqualTo(0b101);
        assertThat(streams.exactlyMatchingServers("APP", "orders.new")).isEqualTo(0b100);
        assertThat(streams.matchingServers("APP", "invoices")).isZero();
    }

    @Test
    void keepsInterestUntilTheLastStreamUnsubscribes() {
        streams.subscribe(0, "APP", "orders");
        streams.subscribe(0, "APP", "orders");

        streams.unsubscribe(0, "APP", "orders");
        assertThat(streams.matchingServers("APP", "orders")).isEqualTo(0b1);

        streams.unsubscribe(0, "APP", "orders");
        assertThat(streams.matchingServers("APP", "orders")).isZero();
    }

    @Test
    void removesOnlyTheSubscriptionsOfTheGivenServer() {
        streams.subscribe(0, "APP", "orders");
        streams.subscribe(1, "APP", "orders");

        streams.removeServer(0);

        assertThat(streams.matchingServers("APP", "orders")).isEqualTo(0b10);
    }
}
