package wavetank.core.consumer;

import java.util.SortedMap;
import wavetank.core.raft.log.StateSnapshot;

/** An immutable copy of a {@link ConsumerState}, used as the Raft snapshot of a consumer. */
public record ConsumerSnapshot(
        long deliveredConsumerSeq,
        long deliveredStreamSeq,
        long ackFloorConsumerSeq,
        long ackFloorStreamSeq,
        SortedMap<Long, ConsumerState.Pending> pending,
        SortedMap<Long, Integer> redelivered)
        implements StateSnapshot {
    @Override
    public int size() {
        return 30 + 10 * pending.size() + 4 * redelivered.size();
    }
}
