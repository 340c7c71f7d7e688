package wavetank.sim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests that the cluster handles unusual client and HTTP requests. */
final class UnusualRequestsTest {
    private static final String STREAM =
            "{\"name\":\"S\",\"subjects\":[\"s\"],\"retention\":\"limits\",\"storage\":\"file\","
                    + "\"num_replicas\":1}";
    private static final String CONSUMER = "{\"stream_name\":\"S\",\"config\":{\"durable_name\":\"C\",\"name\":\"C\","
            + "\"ack_policy\":\"explicit\",\"deliver_policy\":\"all\",\"replay_policy\":\"instant\"}}";

    private final ProtocolHarness harness = ProtocolHarness.of("C1:3", 5);

    private String request(long client, String subject, String body) {
        harness.send(client, "PUB " + subject + " reply " + body.length() + "\r\n" + body + "\r\n");
        return harness.waitFor(client, "}\r\n");
    }

    @Test
    void ignoresUndecodableQueryParameter() {
        assertThat(MonitoringRequestParser.parse("/jsz?acc=%zz&offset=1"))
                .hasValueSatisfying(request -> assertThat(request.body()).isEqualTo("{\"offset\":1}"));
    }

    @Test
    void offsetBeyondLastPageReturnsEmptyPage() {
        long admin = harness.login(0, ProtocolHarness.ADMIN_CONNECT);
        harness.send(admin, "SUB reply 1\r\n");
        assertThat(request(admin, "$SYS.REQ.SERVER.PING.SUBSZ", "{\"subscriptions\":true,\"offset\":2147483647}"))
                .contains("\"offset\":2147483647");
    }

    /** A Go duration is limited to about 292 years. */
    @Test
    void pauseRemainingSaturatesAtMaximumDuration() {
        long client = harness.login(0, ProtocolHarness.APP_CONNECT);
        harness.send(client, "SUB reply 1\r\n");
        assertThat(request(client, "$JS.API.STREAM.CREATE.S", STREAM)).contains("\"did_create\":true");
        assertThat(request(client, "$JS.API.CONSUMER.CREATE.S.C", CONSUMER)).contains("\"name\":\"C\"");
        assertThat(request(client, "$JS.API.CONSUMER.PAUSE.S.C", "{\"pause_until\":\"9999-12-31T23:59:59Z\"}"))
                .contains("\"pause_remaining\":" + Long.MAX_VALUE);
        harness.runFor(1_000_000);
        assertThat(request(client, "$JS.API.CONSUMER.INFO.S.C", "")).contains("\"pause_remaining\":" + Long.MAX_VALUE);
    }
}
