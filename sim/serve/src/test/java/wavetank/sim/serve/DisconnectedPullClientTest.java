package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MILLISECOND;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests clients that send pull requests to a replicated consumer and disconnect before delivery (NATS
 * {@code didNotDeliver}, {@code loopAndGatherMsgs}).
 */
final class DisconnectedPullClientTest {
    private static final Pattern ACK = Pattern.compile("\\$JS\\.ACK\\.O\\.C\\.\\d+\\.(\\d+)\\.[0-9.]+");

    private static String pub(String subject, String reply, String body) {
        return "PUB " + subject + " " + reply + " " + body.length() + "\r\n" + body + "\r\n";
    }

    private static String pullRequest(String reply, String request) {
        return pub("$JS.API.CONSUMER.MSG.NEXT.O.C", reply, request);
    }

    /**
     * Returns a harness for a cluster with stream {@code O} and its consumer {@code C}, each with three replicas.
     *
     * @param extraConfigFields additional JSON fields of the consumer configuration, each preceded by a comma
     */
    private static ProtocolHarness harnessWithConsumer(String extraConfigFields) {
        ProtocolHarness harness = ProtocolHarness.of("C1:3", 1);
        long client = harness.login(0, ProtocolHarness.APP_CONNECT);
        harness.send(
                client,
                "SUB in 1\r\n"
                        + pub(
                                "$JS.API.STREAM.CREATE.O",
                                "in",
                                "{\"name\":\"O\",\"subjects\":[\"o.>\"],\"num_replicas\":3}"));
        harness.runFor(2 * SECOND);
        harness.send(
                client,
                pub(
                        "$JS.API.CONSUMER.CREATE.O.C",
                        "in",
                        "{\"stream_name\":\"O\",\"config\":{\"name\":\"C\",\"durable_name\":\"C\",\"ack_policy\":\"explicit\",\"num_replicas\":3"
                                + extraConfigFields + "}}"));
        harness.runFor(2 * SECOND);
        return harness;
    }

    /** Returns the stream sequences of the messages that a client received. */
    private static List<Integer> deliveredSequences(String received) {
        List<Integer> sequences = new ArrayList<>();
        Matcher matcher = ACK.matcher(received);
        while (matcher.find()) {
            sequences.add(Integer.parseInt(matcher.group(1)));
        }
        return sequences;
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 800, 1_600})
    void undeliveredMessagesAreDeliveredOnceToNextClient(long disconnectDelayMicros) {
        ProtocolHarness harness = harnessWithConsumer("");
        long publisher = harness.login(0, ProtocolHarness.APP_CONNECT);
        for (int i = 0; i < 5; i++) {
            harness.send(publisher, pub("o.x", "in", "m" + i));
        }
        harness.runFor(SECOND);
        long disconnectingClient = harness.login(0, ProtocolHarness.APP_CONNECT);
        String batchOf100 = "{\"batch\":100,\"expires\":30000000000}";
        harness.send(
                disconnectingClient,
                "SUB a 1\r\nSUB b 2\r\n" + pullRequest("a", batchOf100) + pullRequest("b", batchOf100));
        harness.runFor(disconnectDelayMicros);
        harness.disconnect(disconnectingClient);
        harness.runFor(SECOND / 2);
        harness.send(publisher, pub("o.x", "in", "m5"));
        harness.runFor(SECOND / 2);

        long otherClient = harness.login(0, ProtocolHarness.APP_CONNECT);
        harness.send(otherClient, "SUB y 1\r\n" + pullRequest("y", "{\"batch\":5,\"expires\":1000000000}"));
        harness.runFor(2 * SECOND);
        String received = harness.receive(otherClient);
        List<Integer> sequences = deliveredSequences(received);
        assertThat(sequences).hasSize(5);
        ACK.matcher(received).results().forEach(ack -> harness.send(otherClient, pub(ack.group(), "in", "+ACK")));
        harness.runFor(SECOND);
        harness.send(otherClient, pullRequest("y", "{\"batch\":100,\"expires\":1000000000}"));
        harness.runFor(3 * SECOND);
        sequences.addAll(deliveredSequences(harness.receive(otherClient)));
        assertThat(sequences).containsExactlyInAnyOrder(1, 2, 3, 4, 5, 6);
    }

    @ParameterizedTest
    @ValueSource(longs = {900, 1_000, 1_100, 1_200})
    void otherWaitingClientReceivesMessageImmediately(long disconnectDelayMicros) {
        ProtocolHarness harness = harnessWithConsumer("");
        long publisher = harness.login(0, ProtocolHarness.APP_CONNECT);
        long disconnectingClient = harness.login(consumerLeader(harness), ProtocolHarness.APP_CONNECT);
        long otherClient = harness.login(0, ProtocolHarness.APP_CONNECT);
        String batchOfOne = "{\"batch\":1,\"expires\":120000000000}";
        harness.send(disconnectingClient, "SUB x 1\r\n" + pullRequest("x", batchOfOne));
        harness.runFor(100 * MILLISECOND);
        harness.send(otherClient, "SUB y 1\r\n" + pullRequest("y", batchOfOne));
        harness.runFor(100 * MILLISECOND);
        harness.send(publisher, pub("o.1", "in", "hello"));
        harness.runFor(disconnectDelayMicros);
        boolean alreadyDelivered = harness.receive(disconnectingClient).contains("hello");
        harness.disconnect(disconnectingClient);
        harness.runFor(SECOND);
        assertThat(harness.receive(otherClient).contains("hello")).isNotEqualTo(alreadyDelivered);
    }

    private static int consumerLeader(ProtocolHarness harness) {
        return harness.run().cluster().servers().stream()
                .filter(server ->
                        server.serverOrNull() != null && server.serverOrNull().leadsConsumer("APP", "O", "C"))
                .findFirst()
                .orElseThrow()
                .index();
    }

    /**
     * A message that exceeds the request's {@code max_bytes} is not delivered, and the consumer must not skip it
     * afterwards.
     */
    @Test
    void messageExceedingMaxBytesIsDeliveredToNextRequest() {
        ProtocolHarness harness =
                harnessWithConsumer(",\"deliver_policy\":\"last_per_subject\",\"filter_subject\":\"o.>\"");
        long client = harness.login(0, ProtocolHarness.APP_CONNECT);
        harness.send(client, pub("o.1", "in", "hello"));
        harness.runFor(SECOND);
        harness.send(client, "SUB s 5\r\n" + pullRequest("s", "{\"batch\":1,\"max_bytes\":1,\"expires\":1000000000}"));
        harness.runFor(2 * SECOND);
        harness.receive(client);
        harness.send(client, "SUB y 6\r\n" + pullRequest("y", "{\"batch\":1,\"no_wait\":true}"));
        harness.runFor(SECOND);
        assertThat(harness.receive(client)).contains("hello").doesNotContain("404");
    }
}
