package wavetank.sim.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tuple;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import org.jspecify.annotations.Nullable;

/**
 * Tests real connections that send random bytes or truncated and oversized frames, never read, or disconnect at any
 * point. A valid client must be served after each batch, and no connection may leak. {@code -Dfuzz.connections=10000}
 * sets the number of connections.
 */
final class SocketFuzzTest {
    private static final int TRIES = 20;
    private static final int CLIENTS_PER_TRY = Math.max(1, Integer.getInteger("fuzz.connections", 400) / TRIES);
    private static final int TIMEOUT_MILLIS = 20_000;

    private static @Nullable ServedCluster cluster;

    /** The way a client ends its connection. */
    private enum Ending {
        CLOSE,
        RESET,
        HALF_CLOSE,
        KEEP_OPEN
    }

    /**
     * One client.
     *
     * @param reads whether it reads the server's output
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record FuzzClient(int server, boolean login, byte[] bytes, boolean reads, Ending end) {
        @Override
        public String toString() {
            return "server " + server + (login ? ", logged in" : "") + (reads ? ", reads, " : ", ") + end + ": "
                    + Arrays.toString(bytes);
        }
    }

    @BeforeContainer
    static void startCluster() {
        cluster = ServedCluster.start(ServedCluster.Settings.of("C1:3", 1, "10x"));
        assertThat(cluster()
                        .execute("nats stream add S --subjects s.> --replicas 3 --max-msgs 1000 --defaults")
                        .isOk())
                .isTrue();
    }

    @AfterContainer
    static void stop() throws InterruptedException {
        for (int waited = 0; cluster().connectionCount() > 0 && waited < TIMEOUT_MILLIS; waited += 10) {
            Thread.sleep(10);
        }
        assertThat(cluster().connectionCount()).as("connections left").isZero();
        cluster().close();
        assertThat(cluster().failure()).isNull();
    }

    private static ServedCluster cluster() {
        return Objects.requireNonNull(cluster);
    }

    @Property(tries = TRIES, shrinking = ShrinkingMode.OFF)
    void misbehavingClientsDoNotAffectOthers(@ForAll("clientBatches") List<FuzzClient> clients) throws IOException {
        List<Socket> openSockets = new ArrayList<>();
        for (FuzzClient client : clients) {
            Socket socket = connect(client.server);
            openSockets.add(socket);
            try {
                runClient(client, socket);
            } catch (IOException e) {
                assertThat(e)
                        .as("connection closed by the server")
                        .hasMessageMatching("(?i).*(reset|pipe|abort|closed).*");
            }
        }
        assertThat(runValidClient()).contains("MSG test 1 2\r\nok\r\n");
        for (Socket socket : openSockets) {
            socket.close();
        }
    }

    private static Socket connect(int server) throws IOException {
        Socket socket = new Socket();
        int port = URI.create(cluster().url(server)).getPort();
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        return socket;
    }

    private static void runClient(FuzzClient client, Socket socket) throws IOException {
        if (client.login) {
            socket.getOutputStream().write(ProtocolHarness.APP_CONNECT.getBytes(US_ASCII));
        }
        socket.getOutputStream().write(client.bytes);
        if (client.reads) {
            InputStream in = socket.getInputStream();
            assertThat(in.read()).as("INFO").isEqualTo('I');
            in.skipNBytes(in.available());
        }
        switch (client.end) {
            case CLOSE -> socket.close();
            case RESET -> {
                socket.setSoLinger(true, 0);
                socket.close();
            }
            case HALF_CLOSE -> socket.shutdownOutput();
            case KEEP_OPEN -> {}
        }
    }

    private static String runValidClient() throws IOException {
        try (Socket socket = connect(1)) {
            socket.getOutputStream()
                    .write((ProtocolHarness.APP_CONNECT + "SUB test 1\r\nPUB test 2\r\nok\r\nPING\r\n")
                            .getBytes(US_ASCII));
            StringBuilder received = new StringBuilder();
            while (received.indexOf("PONG") < 0) {
                int next = socket.getInputStream().read();
                assertThat(next).as(received.toString()).isNotNegative();
                received.append((char) next);
            }
            return received.toString();
        }
    }

    // ---- generators

    @Provide
    Arbitrary<List<FuzzClient>> clientBatches() {
        Arbitrary<byte[]> bytes = Arbitraries.frequencyOf(
                Tuple.of(3, Arbitraries.bytes().array(byte[].class).ofMaxSize(5_000)),
                Tuple.of(5, truncated(commandSequences())),
                Tuple.of(3, commandSequences()));
        return Combinators.combine(
                        Arbitraries.integers().between(0, 2),
                        Arbitraries.of(true, true, false),
                        bytes,
                        Arbitraries.of(true, false),
                        Arbitraries.of(Ending.class))
                .as(FuzzClient::new)
                .list()
                .ofSize(CLIENTS_PER_TRY);
    }

    /** Truncates the bytes at a random position. */
    private static Arbitrary<byte[]> truncated(Arbitrary<byte[]> whole) {
        return Combinators.combine(whole, Arbitraries.doubles().between(0, 1))
                .as((bytes, fraction) -> Arrays.copyOf(bytes, (int) (bytes.length * fraction)));
    }

    private static Arbitrary<byte[]> commandSequences() {
        return Arbitraries.of(
                        "PING\r\n",
                        "SUB > 1\r\n",
                        "SUB s.> q 2\r\n",
                        "UNSUB 1 2\r\n",
                        "PUB s.a r 5\r\nhello\r\n",
                        "HPUB s.a r 12 17\r\nNATS/1.0\r\n\r\nhello\r\n",
                        "PUB s.a 40000\r\n" + "x".repeat(40_000) + "\r\n",
                        "PUB s.a 1048577\r\n",
                        "PUB s.a 99999999999999999999\r\n",
                        "PUB s.a -1\r\n",
                        "HPUB s.a 99 5\r\n",
                        "SUB " + "a".repeat(5_000) + " 1\r\n",
                        "CONNECT {" + "[".repeat(3_000) + "\r\n",
                        "PUB $JS.API.STREAM.INFO.S r 0\r\n\r\n",
                        "PUB $JS.API.CONSUMER.CREATE.S r 51\r\n{\"stream_name\":\"S\",\"config\":{\"ack_policy\":\"none\"}}  \r\n")
                .list()
                .ofMinSize(1)
                .ofMaxSize(12)
                .map(parts -> String.join("", parts).getBytes(US_ASCII));
    }
}
