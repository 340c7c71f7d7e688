package wavetank.core.api.monitor;

/** A message count and the corresponding byte count. */
public record DataStats(long msgs, long bytes) {
    public static final DataStats NONE = new DataStats(0, 0);

    public DataStats plus(DataStats other) {
        return new DataStats(msgs + other.msgs, bytes + other.bytes);
    }
}
