package wavetank.bench.soak;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import wavetank.sim.serve.ServedCluster;

/**
 * A client of {@link SoakRunner} that repeatedly connects to a random server and picks a random behavior for each
 * connection.
 */
final class SoakClient {
    private static final String CONNECT_AND_PING = "CONNECT" + " {\"user\":\"app\",\"pass\":\"app\",\"verbose\":false,"
            + "\"protocol\":1,\"headers\":true,\"no_responders\":true}\r\nPING\r\n";
    private static final String PULL_REQUEST_BODY = "{\"batch\":5,\"expires\":1000000000}";
    private static final int SUBJECT_COUNT = 50;
    private static final int TIMEOUT_MILLIS = 2_000;

    private final ServedCluster cluster;
    private final Random random;
    private final String inboxPrefix;
    private final Thread thread = new Thread(this::run, "client");
    private final byte[] readBuffer = new byte[8 << 10];
    private volatile boolean stopped;
    private final AtomicLong connections = new AtomicLong();
    private final AtomicLong commandsSent = new AtomicLong();

    SoakClient(ServedCluster cluster, long seed) {
        this.cluster = cluster;
        this.random = new Random(seed);
        this.inboxPrefix = "in." + Long.toHexString(seed) + ".";
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    void stop() throws InterruptedException {
        stopped = true;
        thread.join();
    }

    /** Returns the number of connections opened so far. */
    long connections() {
        return connections.get();
    }

    /** Returns the number of commands sent so far. */
    long commandsSent() {
        return commandsSent.get();
    }

    private void run() {
        while (!stopped) {
            try (Socket socket = new Socket()) {
                int port = URI.create(
                                cluster.url(random.nextInt(cluster.servers().size())))
                        .getPort();
                socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
                socket.setSoTimeout(TIMEOUT_MILLIS);
                connections.incrementAndGet();
                runSession(socket, random.nextInt(10));
                if (random.nextInt(3) == 0) {
                    socket.setSoLinger(true, 0);
                }
            } catch (IOException e) {
                sleep(20); // the server is down, unresponsive or has closed the connection
            }
        }
    }

    private void runSession(Socket socket, int behavior) throws IOException {
        OutputStream out = socket.getOutputStream();
        switch (behavior) {
            case 0 -> sendRandomBytes(out);
            case 1 -> send(out, CONNECT_AND_PING + "PUB soak.a 100000000\r\nx");
            case 2 -> send(out, CONNECT_AND_PING + "PUB soak.a 500\r\nhalf");
            case 3 -> sendTraffic(socket, false);
            default -> sendTraffic(socket, true);
        }
    }

    private void sendRandomBytes(OutputStream out) throws IOException {
        byte[] bytes = new byte[1 + random.nextInt(6_000)];
        random.nextBytes(bytes);
        if (random.nextBoolean()) {
            send(out, CONNECT_AND_PING);
        }
        out.write(bytes);
    }

    /**
     * Sends a random mix of commands.
     *
     * @param readsOutput whether the client reads the server's output
     */
    private void sendTraffic(Socket socket, boolean readsOutput) throws IOException {
        send(
                socket.getOutputStream(),
                CONNECT_AND_PING + "SUB " + inboxPrefix + "* 1\r\nSUB " + randomSubject() + " 2\r\n");
        int commandCount = 10 + random.nextInt(100);
        for (int i = 0; i < commandCount && !stopped; i++) {
            send(socket.getOutputStream(), nextCommand());
            if (readsOutput) {
                drain(socket.getInputStream());
            }
            sleep(10 + random.nextInt(190));
        }
    }

    /** Returns a random literal subject, or occasionally a wildcard. */
    private String randomSubject() {
        return random.nextInt(20) == 0 ? "soak.>" : "soak." + random.nextInt(SUBJECT_COUNT);
    }

    private String nextCommand() {
        commandsSent.incrementAndGet();
        return switch (random.nextInt(8)) {
            case 0 -> "PUB $JS.API.STREAM.INFO.SOAK " + inboxPrefix + "i 0\r\n\r\n";
            case 1 ->
                "PUB $JS.API.CONSUMER.MSG.NEXT.SOAK.C " + inboxPrefix + "n " + PULL_REQUEST_BODY.length() + "\r\n"
                        + PULL_REQUEST_BODY + "\r\n";
            case 2 -> "PUB core " + inboxPrefix + "t 2\r\nhi\r\n";
            case 3 -> "UNSUB 2\r\nSUB " + randomSubject() + " 2\r\n";
            default ->
                "PUB soak." + random.nextInt(SUBJECT_COUNT) + " " + inboxPrefix + "a 64\r\n" + "x".repeat(64) + "\r\n";
        };
    }

    private void drain(InputStream in) throws IOException {
        while (in.available() > 0 && in.read(readBuffer) > 0) {
            // Discard the data.
        }
    }

    private static void send(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static void sleep(int millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
