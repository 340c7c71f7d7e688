package wavetank.sim.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class HttpMonitorBodyTest {
    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void extractsAndIndentsData() {
        assertThat(HttpMonitorBody.data(
                        bytes("{\"server\":{\"name\":\"n\\\",\\\"data\"},\"data\":{\"a\":[1],\"b\":\"x\"}}")))
                .contains("{\n  \"a\": [\n    1\n  ],\n  \"b\": \"x\"\n}");
    }

    @Test
    void errorResponseHasNoData() {
        byte[] errorResponse = bytes("{\"server\":{},\"error\":{\"code\":400,\"description\":\"bad\"}}");
        assertThat(HttpMonitorBody.data(errorResponse)).isEmpty();
        assertThat(HttpMonitorBody.errorDescription(errorResponse)).isEqualTo("bad");
        assertThat(HttpMonitorBody.data(bytes("{\"data\":null,\"error\":{\"code\":500}}")))
                .isEmpty();
    }

    @Test
    void movesHealthStatusCodeFromBodyToHttpStatus() {
        byte[] unhealthy = bytes(
                "{\"server\":{},\"data\":{\"status\":\"unavailable\",\"status_code\":404,\"error\":\"JetStream stream"
                        + " \\\"NO\\\" not found\"}}");
        assertThat(HttpMonitorBody.health(unhealthy))
                .contains("{\"status\":\"unavailable\",\"error\":\"JetStream stream \\\"NO\\\" not found\"}");
        assertThat(HttpMonitorBody.healthStatus(unhealthy)).isEqualTo(404);
        assertThat(HttpMonitorBody.healthStatus(bytes("{\"data\":{\"status\":\"ok\"}}")))
                .isEqualTo(200);
    }
}
