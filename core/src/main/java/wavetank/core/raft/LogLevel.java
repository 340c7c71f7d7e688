package wavetank.core.raft;

/** Severity of a line in the simulated server's log. */
public enum LogLevel {
    DEBUG,
    INFO,
    WARN,
    ERROR
}
