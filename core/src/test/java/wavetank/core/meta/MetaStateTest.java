package wavetank.core.meta;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.Storage;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamConfigBuilder;

/** Tests that the incrementally maintained counts match the stored assignments. */
class MetaStateTest {
    private static final GroupAssignment GROUP = new GroupAssignment("S", List.of(0, 1, 2), Storage.FILE, "C1");

    private final MetaState state = new MetaState();

    private static ClientInfo client(String account) {
        return new ClientInfo(account, "app", "C1", List.of());
    }

    private void putStream(String account, String name) {
        StreamConfigBuilder config = StreamConfig.builder().name(name);
        state.put(new StreamAssignment(client(account), Instant.EPOCH, config.build(), GROUP, "", Inbox.NONE));
    }

    private void putConsumer(String account, String stream, String name) {
        state.put(new ConsumerAssignment(
                client(account), Instant.EPOCH, name, stream, ConsumerConfig.NONE, GROUP, Inbox.NONE, false));
    }

    @Test
    void reportsEveryStreamAssignedSinceAVersion() {
        putStream("A", "FIRST");
        long afterFirst = state.streamVersion();
        assertThat(state.streamsAssignedSince(afterFirst)).isEmpty();
        putStream("A", "SECOND");
        long afterSecond = state.streamVersion();
        assertThat(state.streamsAssignedSince(afterFirst))
                .extracting(StreamAssignment::name)
                .containsExactly("SECOND");
        putStream("A", "FIRST");
        assertThat(state.streamsAssignedSince(afterSecond))
                .extracting(StreamAssignment::name)
                .containsExactly("FIRST");
        assertThat(state.streamsAssignedSince(afterFirst))
                .extracting(StreamAssignment::name)
                .contains("FIRST", "SECOND");
        state.removeStream("A", "FIRST");
        assertThat(state.streamsAssignedSince(afterSecond)).isEmpty();
    }

    @Test
    void snapshotIsSortedAndItsSizeExcludesRemovedAssets() {
        putStream("B", "LAST");
        putStream("A", "SECOND");
        putStream("A", "FIRST");
        putStream("A", "REMOVED");
        putStream("A", "FIRST");
        putConsumer("A", "REMOVED", "REMOVED_WITH_STREAM");
        putConsumer("A", "FIRST", "REMOVED_CONSUMER");
        putConsumer("A", "FIRST", "WORK");
        putConsumer("A", "FIRST", "WORK");
        state.removeConsumer("A", "FIRST", "REMOVED_CONSUMER");
        state.removeStream("A", "REMOVED");
        MetaSnapshot snapshot = state.snapshot();
        assertThat(snapshot.streams()).extracting(StreamAssignment::name).containsExactly("FIRST", "SECOND", "LAST");
        assertThat(snapshot.consumers()).extracting(ConsumerAssignment::name).containsExactly("WORK");
        assertThat(state.size()).isEqualTo(3);
        assertThat(state.streamCountOn(1)).isEqualTo(3);
        MetaState fresh = new MetaState();
        snapshot.streams().forEach(fresh::put);
        snapshot.consumers().forEach(fresh::put);
        assertThat(fresh.snapshot()).isEqualTo(snapshot);
    }
}
