package wavetank.sim.serve;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the socket layer against misbehaving clients. */
final class SocketServerTest {
    private static final int TIMEOUT_SECONDS = 10;

    private final LinkedBlockingQueue<ExternalInput> inputs = new LinkedBlockingQueue<>();
    private final CountDownLatch capacityAvailable = new CountDownLatch(1);
    private volatile boolean queueFull;

    private final SocketServer sockets = new SocketServer(
            new SocketServer.InputSink() {
                @Override
                public void put(ExternalInput input) {
                    boolean blocks =
                            queueFull; // Read first: the test may change the flag as soon as it gets the input.
                    inputs.add(input);
                    if (blocks) {
                        waitFor(capacityAvailable);
                    }
                }

                @Override
                public boolean isOverloaded() {
                    return false;
                }
            },
            List.of(0),
            1 << 20);

    private final int port = sockets.listen(0);

    @AfterEach
    void shutDown() {
        capacityAvailable.countDown();
        sockets.shutDown();
    }

    private static void waitFor(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket();
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        return socket;
    }

    private ExternalInput nextInput() throws InterruptedException {
        ExternalInput input = inputs.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        assertThat(input).isNotNull();
        return input;
    }

    @Test
    void disconnectsSlowConsumer() throws IOException, InterruptedException {
        try (Socket socket = connect()) {
            assertThat(socket.isConnected()).isTrue();
            assertThat(nextInput()).isEqualTo(new ExternalInput.Connected(1, 0));
            List<ExternalInput> laterInputs = new ArrayList<>();
            byte[] chunk = new byte[256 << 10];
            for (int sent = 0; sent < 1_000 && laterInputs.isEmpty(); sent++) {
                sockets.send(1, chunk);
                inputs.drainTo(laterInputs);
            }
            if (laterInputs.isEmpty()) {
                laterInputs.add(nextInput());
            }
            assertThat(laterInputs).containsExactly(new ExternalInput.Disconnected(1));
        }
    }

    /**
     * The race occurs only between the client's reset and the moment the socket layer reports it. That window is short,
     * so the test repeats with varying delays.
     */
    @Test
    void toleratesClientResetRacingWithServerClose() throws IOException, InterruptedException {
        for (int number = 1; number <= 1_000; number++) {
            Socket socket = connect();
            ExternalInput opened = nextInput();
            while (opened instanceof ExternalInput.Disconnected) {
                opened = nextInput();
            }
            assertThat(opened).isEqualTo(new ExternalInput.Connected(number, 0));
            socket.setSoLinger(true, 0);
            socket.close();
            long until = System.nanoTime() + number % 100 * 2_000L;
            while (System.nanoTime() < until) {
                Thread.onSpinWait();
            }
            sockets.close(number, true);
        }
    }

    @Test
    void closesListenerWhileInputQueueIsFull() throws Exception {
        try (Socket socket = connect()) {
            assertThat(nextInput()).isEqualTo(new ExternalInput.Connected(1, 0));
            queueFull = true;
            socket.getOutputStream().write("PING\r\n".getBytes(US_ASCII));
            assertThat(nextInput()).isInstanceOf(ExternalInput.CommandReceived.class);
            CompletableFuture.runAsync(() -> sockets.setAccepting(0, false)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Binds the port as soon as it is free. */
    private ServerSocket occupyPort() throws IOException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (true) {
            try {
                return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
            } catch (BindException e) {
                if (System.nanoTime() > end) {
                    throw e;
                }
                Thread.onSpinWait();
            }
        }
    }

    /**
     * Simulates a child process that inherited the listening socket at fork and briefly holds the port after the
     * listener was closed.
     */
    @Test
    void reopensListenerWhenPortIsBrieflyInUse() throws Exception {
        sockets.setAccepting(0, false);
        ServerSocket blockingSocket = occupyPort();
        CompletableFuture<Void> opened = CompletableFuture.runAsync(() -> sockets.setAccepting(0, true));
        assertThat(opened).failsWithin(100, TimeUnit.MILLISECONDS).withThrowableOfType(TimeoutException.class);
        blockingSocket.close();
        opened.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        try (Socket socket = connect()) {
            assertThat(socket.isConnected()).isTrue();
            assertThat(nextInput()).isEqualTo(new ExternalInput.Connected(1, 0));
        }
    }
}
