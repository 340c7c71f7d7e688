package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import wavetank.sim.run.ClusterFixture;
import wavetank.sim.run.captured.CapturedJson;

/** Compares {@code STREAM.MSG.DELETE} errors with those of nats-server 2.14.5. */
final class MessageDeleteErrorTest {
    private static final String STORE_EOF_RESPONSE = CapturedJson.compact("captured/097-raw-msg-delete.json");

    private static String errorResponse(int code, int errCode, String description) {
        return "{\"type\":\"io.nats.jetstream.api.v1.stream_msg_delete_response\",\"error\":{\"code\":" + code
                + ",\"err_code\":" + errCode + ",\"description\":\"" + description + "\"}}";
    }

    @ParameterizedTest
    @CsvSource({
        "file, 1, no message found", "file, 2, no message found", "file, 5, sequence 5 not found",
        "file, 9999, stream store EOF", "memory, 1, sequence 1 not found", "memory, 9999, sequence 9999 not found"
    })
    void errorDependsOnStorageAndSequence(String storage, int seq, String description) {
        ClusterFixture fixture = ClusterFixture.start(
                """
                scenario: messages are deleted
                clusters: [{name: C1, servers: 3}]
                streams: [{name: L, subjects: [l.*], replicas: 3, storage: %s, messages: 10 x 10B}]
                """
                        .formatted(storage),
                1);
        delete(fixture, 5);
        assertThat(fixture.nats("stream purge L --seq 3 --force").exit()).isZero();
        String expected = errorResponse(
                description.startsWith("sequence") ? 400 : 500,
                description.startsWith("sequence") ? 10043 : 10057,
                description);
        assertThat(delete(fixture, seq))
                .isEqualTo(description.equals("stream store EOF") ? STORE_EOF_RESPONSE : expected);
    }

    private static String delete(ClusterFixture fixture, int seq) {
        return fixture.request(fixture.server("n1-c1"), "$JS.API.STREAM.MSG.DELETE.L", "{\"seq\":" + seq + "}");
    }
}
