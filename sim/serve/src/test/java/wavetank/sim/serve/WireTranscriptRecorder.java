package wavetank.sim.serve;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Runs wire transcripts against real servers and rewrites the files with the received messages. The servers must listen
 * on consecutive ports and have the default users.
 * <pre>WireTranscriptRecorder 4222 transcript.txt …</pre>
 */
final class WireTranscriptRecorder implements WireTranscript.Transport {
    private final int port;
    private final Map<String, Socket> sockets = new TreeMap<>();

    private WireTranscriptRecorder(int port) {
        this.port = port;
    }

    public static void main(String[] args) throws IOException {
        for (String file : List.of(args).subList(1, args.length)) {
            Path path = Path.of(file);
            List<String> received =
                    WireTranscript.run(Files.readAllLines(path), new WireTranscriptRecorder(Integer.parseInt(args[0])));
            Files.writeString(path, String.join("\n", received) + "\n");
        }
    }

    @Override
    public void connect(String client, int server) {
        try {
            sockets.put(client, new Socket(InetAddress.getLoopbackAddress(), port + server));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        send(client, ProtocolHarness.APP_CONNECT + "PING\r\n");
        runFor(300);
        receive(client);
    }

    private Socket socket(String client) {
        return Objects.requireNonNull(sockets.get(client), client);
    }

    @Override
    public void send(String client, String text) {
        try {
            socket(client).getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String receive(String client) {
        try {
            InputStream in = socket(client).getInputStream();
            return new String(in.readNBytes(in.available()), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void runFor(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
