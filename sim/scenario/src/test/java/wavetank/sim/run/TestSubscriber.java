package wavetank.sim.run;

import static wavetank.core.kernel.Micros.SECOND;

import java.nio.charset.StandardCharsets;
import java.util.function.BiConsumer;
import wavetank.sim.cluster.client.ClientLibrary;
import wavetank.sim.cluster.client.ClientSubscription;
import wavetank.sim.cluster.client.ProtocolClient;
import wavetank.sim.cluster.client.RoutedMessage;

/** Subscribes a test callback to a subject in the simulated cluster. */
public final class TestSubscriber {
    private TestSubscriber() {}

    /**
     * Passes the subject and body of every matching message in the account to {@code callback}, and returns the client.
     */
    public static ProtocolClient subscribe(
            ClusterFixture fixture, String account, String subject, BiConsumer<String, String> callback) {
        ProtocolClient.Receiver receiver = new ProtocolClient.Receiver() {
            @Override
            public void onMessage(ClientSubscription subscription, RoutedMessage m) {
                callback.accept(m.subject(), new String(m.body(), StandardCharsets.UTF_8));
            }

            @Override
            public void onNoResponders(ClientSubscription subscription, String reply, String requestSubject) {}
        };
        ProtocolClient client = fixture.run()
                .cluster()
                .connectProtocolClient(
                        fixture.run().cluster().nextConnectionId(),
                        fixture.server("n1-c1"),
                        account,
                        "listener",
                        ClientLibrary.NONE,
                        receiver,
                        true,
                        false);
        client.subscribe(subject, "", "1");
        fixture.advance(SECOND);
        return client;
    }
}
