package wavetank.core.api.monitor;

/** Name of a consumer and of its RAFT group. */
public record ConsumerRaftGroup(String name, String raftGroup) {}
