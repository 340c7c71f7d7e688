package wavetank.core.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import wavetank.core.raft.log.Entry;
import wavetank.core.raft.log.EntryBatch;

class MessageTest {
    private static final List<RaftMessage> ALL = List.of(
            new RaftMessage.AppendEntry(2, 4, 3, 2, 1, TestOperation.batch("a")),
            new RaftMessage.CatchupEntry(2, 77, 4, 3, 2, 1, TestOperation.batch("a"), 9),
            new RaftMessage.AppendResponse(2, 4, 3, false, 77),
            new RaftMessage.VoteRequest(2, 4, 3, 2),
            new RaftMessage.VoteResponse(2, 4, true, true),
            new RaftMessage.Proposal(2, TestOperation.batch("a")),
            new RaftMessage.RemovePeer(2, 5));

    @Test
    void everyKindRoundTripsThroughPooledMessage() {
        for (RaftMessage message : ALL) {
            assertThat(PooledMessages.of(message).toMessage()).isEqualTo(message);
        }
        assertThat(ALL).hasSameSizeAs(RaftMessage.class.getPermittedSubclasses());
    }

    @Test
    void clearResetsAllFieldsExceptKindAndAddress() {
        for (RaftMessage message : ALL) {
            Message pooled = PooledMessages.of(message);
            pooled.clear();
            assertThat(pooled)
                    .usingRecursiveComparison()
                    .ignoringFields("kind", "group", "from", "to", "connection")
                    .isEqualTo(new Message());
        }
    }

    @Test
    void encodedSizesMatchNatsWireFormat() {
        EntryBatch peerState = EntryBatch.of(new Entry.PeerState(0b111, 3));
        assertThat(PooledMessages.of(new RaftMessage.AppendEntry(0, 1, 0, 0, 0, EntryBatch.EMPTY))
                        .encodedSize())
                .isEqualTo(43);
        assertThat(PooledMessages.of(new RaftMessage.AppendEntry(0, 1, 0, 0, 0, peerState))
                        .encodedSize())
                .isEqualTo(82);
        assertThat(PooledMessages.of(new RaftMessage.CatchupEntry(0, 7, 1, 0, 0, 0, peerState, 300))
                        .encodedSize())
                .isEqualTo(83);
        assertThat(PooledMessages.of(new RaftMessage.AppendResponse(0, 1, 0, true, 0))
                        .encodedSize())
                .isEqualTo(25);
        assertThat(PooledMessages.of(new RaftMessage.VoteRequest(0, 1, 0, 0)).encodedSize())
                .isEqualTo(32);
        assertThat(PooledMessages.of(new RaftMessage.VoteResponse(0, 1, true, false))
                        .encodedSize())
                .isEqualTo(17);
        assertThat(PooledMessages.of(new RaftMessage.Proposal(0, TestOperation.batch("abc")))
                        .encodedSize())
                .isEqualTo(3);
    }
}
