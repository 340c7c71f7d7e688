package wavetank.sim.run.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.storage.UnsyncedWritePolicy;
import wavetank.core.server.ServerInspector;
import wavetank.core.stream.StreamNode;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.run.ClusterFixture;

/** Checks that a replica whose store is inconsistent with its Raft log resets and resynchronizes. */
final class StreamResetTest {
    private static final GroupRef ORDERS = new GroupRef.Stream("ORDERS");

    private final ClusterFixture fixture = ClusterFixture.start(
            ClusterFixture.FIVE_SERVERS
                    + "streams: [{name: ORDERS, subjects: [orders.>], replicas: 3, consumers: [{name: WORK}]}]\n",
            1);

    private void publish(int count) {
        assertThat(fixture.nats("pub orders.new hello --count " + count).exit()).isZero();
        fixture.advance(SECOND);
    }

    private static StreamNode replica(SimServer server) {
        ServerInspector inspector = server.inspectorOrNull();
        StreamNode node = inspector == null ? null : inspector.stream("APP", "ORDERS");
        assertThat(node).isNotNull();
        assert node != null;
        return node;
    }

    @Test
    void replicaMissingLoggedMessagesResyncsFromScratch() {
        List<String> logged = new ArrayList<>();
        fixture.run().trace(line -> logged.add(line.strip()));
        publish(10);
        fixture.advance(5 * MINUTE);
        publish(10);
        SimServer follower = fixture.followers(ORDERS).get(0);
        StreamNode before = replica(follower);
        before.store().powerOff(UnsyncedWritePolicy.LOSE, 0);
        assertThat(before.store().lastSeq())
                .as("the first ten have been synced")
                .isEqualTo(10);
        publish(1);
        fixture.advance(30 * SECOND);
        assertThat(logged)
                .anyMatch(line -> line.contains(follower.name())
                        && line.endsWith("Resetting stream cluster state for 'APP > ORDERS'"));
        StreamNode after = replica(follower);
        assertThat(after).isNotSameAs(before);
        assertThat(after.store().lastSeq()).isEqualTo(21);
        assertThat(after.store().messages()).isEqualTo(21);
        ServerInspector inspector = follower.inspectorOrNull();
        assertThat(inspector == null ? null : inspector.consumer("APP", "ORDERS", "WORK"))
                .isNotNull();
    }
}
