package wavetank.core.api.monitor;

/** The names of a consumer and of its Raft group. */
public record ConsumerRaftGroup(String name, String raftGroup) {}
