package wavetank.sim.serve;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import wavetank.sim.json.WireJson;

/** Sends control commands to a simulated cluster that runs under {@code wavetank serve}. */
public final class ControlClient {
    /** Thrown if the cluster is not running or does not respond. The message contains the URL. */
    public static final class UnreachableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnreachableException(String message) {
            super(message);
        }
    }

    private static final int CONNECT_TIMEOUT_MILLIS = 2_000;
    private static final int RESPONSE_TIMEOUT_MILLIS = 30_000;
    private static final int DEFAULT_PORT = 4222;

    private ControlClient() {}

    /**
     * Sends a command line and waits for the response.
     *
     * @param url the URL of any server of the cluster, even a stopped one, such as {@code nats://127.0.0.1:4222}
     * @throws UnreachableException if no {@code wavetank serve} process responds for that URL
     */
    public static ControlResponse send(String url, String line) throws UnreachableException {
        byte[] response;
        try (Socket socket = new Socket()) {
            int port = ControlPortRegistry.lookup(port(url))
                    .orElseThrow(() -> new IOException("no local wavetank server listens on that port"));
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_TIMEOUT_MILLIS);
            socket.setSoTimeout(RESPONSE_TIMEOUT_MILLIS);
            socket.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
            response = socket.getInputStream().readAllBytes();
        } catch (IOException | IllegalArgumentException e) {
            throw new UnreachableException("cannot reach a served cluster at " + url + ": " + e.getMessage());
        }
        if (response.length == 0) {
            throw new UnreachableException(url + " closed the connection");
        }
        String result = WireJson.readOk(response);
        return result == null ? ControlResponse.error(WireJson.readError(response)) : ControlResponse.ok(result);
    }

    private static int port(String url) {
        int port = URI.create(url.contains("://") ? url : "nats://" + url).getPort();
        return port < 0 ? DEFAULT_PORT : port;
    }
}
