package wavetank.sim.serve;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Runs wire transcripts against simulated servers. */
final class SimulatedTranscriptTransport implements WireTranscript.Transport {
    private static final long MILLISECOND = 1_000;

    private final ProtocolHarness harness;
    private final Map<String, Long> clients = new TreeMap<>();

    SimulatedTranscriptTransport(ProtocolHarness harness) {
        this.harness = harness;
    }

    private long client(String name) {
        return Objects.requireNonNull(clients.get(name));
    }

    @Override
    public void connect(String client, int server) {
        clients.put(client, harness.login(server, ProtocolHarness.APP_CONNECT));
    }

    @Override
    public void send(String client, String text) {
        harness.send(client(client), text);
    }

    @Override
    public String receive(String client) {
        return harness.receive(client(client));
    }

    @Override
    public void runFor(long millis) {
        harness.runFor(millis * MILLISECOND);
    }
}
