package wavetank.core.meta;

import java.util.List;
import wavetank.core.raft.log.StateSnapshot;

/** A snapshot of all assignments. {@code size} is its estimated encoded size in bytes. */
public record MetaSnapshot(List<StreamAssignment> streams, List<ConsumerAssignment> consumers, int size)
        implements StateSnapshot {}
