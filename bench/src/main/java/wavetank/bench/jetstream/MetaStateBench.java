package wavetank.bench.jetstream;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Setup;
import wavetank.bench.support.BenchmarkDefaults;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaSnapshot;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;

/**
 * Measures updates and snapshots of {@link MetaState}, the JetStream meta group's state machine, when it holds equal
 * numbers of R3 stream and consumer assignments. An operation either reassigns one stream and its consumer or takes a
 * snapshot.
 *
 * <p>Target: one million reassignments and 500 snapshots per second with 10,000 assignments.
 */
public class MetaStateBench extends BenchmarkDefaults {
    private static final int SERVERS = 9;

    @Param({"1000", "10000"})
    public int assignments = 1_000;

    private final List<StreamAssignment> streams = new ArrayList<>();
    private final List<ConsumerAssignment> consumers = new ArrayList<>();
    private MetaState state = new MetaState();
    private int next;

    @Setup
    public void setUp() {
        ClientInfo client = new ClientInfo("APP", "app", "C1", List.of());
        streams.clear();
        consumers.clear();
        state = new MetaState();
        next = 0;
        for (int i = 0; i < assignments / 2; i++) {
            StreamConfigBuilder config = StreamConfig.builder()
                    .name("ORDERS_" + i)
                    .subjects(List.of("orders." + i + ".>"))
                    .numReplicas(3);
            List<Integer> peers = List.of(i % SERVERS, (i + 1) % SERVERS, (i + 2) % SERVERS);
            GroupAssignment group = new GroupAssignment("S-R3F-" + i, peers, Storage.FILE, "C1");
            streams.add(
                    new StreamAssignment(client, Instant.EPOCH, config.build(), group, "$JSC.SYNC." + i, Inbox.NONE));
            consumers.add(new ConsumerAssignment(
                    client, Instant.EPOCH, "NEW", config.name(), ConsumerConfig.NONE, group, Inbox.NONE, false));
            state.put(streams.get(i));
            state.put(consumers.get(i));
        }
    }

    @Benchmark
    public int assignment() {
        next = next + 1 == streams.size() ? 0 : next + 1;
        state.put(streams.get(next));
        if (!state.put(consumers.get(next))) {
            throw new IllegalStateException("the consumer's stream is not assigned");
        }
        return state.streamCountOn(0);
    }

    @Benchmark
    public MetaSnapshot snapshot() {
        MetaSnapshot snapshot = state.snapshot();
        if (snapshot.streams().size() + snapshot.consumers().size() != assignments) {
            throw new IllegalStateException("the snapshot is missing assignments");
        }
        return snapshot;
    }
}
