package wavetank.sim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Tests the monitoring port over real sockets. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class HttpMonitoringTest {
    private static final String HEALTHY = "{\"status\":\"ok\"}";
    private static final String HEALTHY_HEADERS = "HTTP/1.1 200 OK\r\n"
            + "Content-Type: application/json\r\n"
            + "Access-Control-Allow-Origin: *\r\n"
            + "Content-Length: 15\r\n"
            + "Connection: close\r\n\r\n";

    private final ServedCluster cluster = ServedCluster.start(ServedCluster.Settings.of("C1:1", 1, "1x"));

    @AfterAll
    void stop() {
        cluster.close();
    }

    /** Sends the parts as separate writes and returns everything that the server sends before it closes. */
    private String exchange(String... parts) throws IOException {
        URI url = URI.create(cluster.httpUrl(0));
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            socket.setSoTimeout(30_000);
            socket.setTcpNoDelay(true);
            for (String part : parts) {
                socket.getOutputStream().write(part.getBytes(UTF_8));
            }
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private String request(String method, String target) throws IOException {
        return exchange(method + " " + target + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
    }

    @Test
    void getReturnsHeadersAndBody() throws IOException {
        assertThat(request("GET", "/healthz")).isEqualTo(HEALTHY_HEADERS + HEALTHY);
    }

    @Test
    void headReturnsTheSameHeadersWithoutBody() throws IOException {
        assertThat(request("HEAD", "/healthz")).isEqualTo(HEALTHY_HEADERS);
        assertThat(request("HEAD", "/unknown"))
                .startsWith("HTTP/1.1 404 Not Found\r\n")
                .endsWith("\r\n\r\n");
    }

    @Test
    void queryParametersBecomeOptions() throws IOException {
        assertThat(request("GET", "/accountz?acc=%24SYS")).contains("\"account_name\": \"$SYS\"");
        assertThat(request("GET", "/connz?offset=3&limit=7")).contains("\"offset\": 3", "\"limit\": 7");
        assertThat(request("GET", "/connz?limit=many")).startsWith("HTTP/1.1 400 Bad Request\r\n");
    }

    @Test
    void acceptsRequestSplitAcrossWrites() throws IOException {
        assertThat(exchange("GET /heal", "thz HTTP/1.0\r\n", "\r\n")).endsWith(HEALTHY);
    }

    @Test
    void rejectsOtherMethodsAndMalformedRequests() throws IOException {
        assertThat(request("DELETE", "/healthz")).startsWith("HTTP/1.1 400 Bad Request\r\n");
        assertThat(exchange("GET\r\n\r\n")).startsWith("HTTP/1.1 400 Bad Request\r\n");
    }
}
