package wavetank.core.server.env;

/**
 * The version and API level that a server reports. Differences in behavior are in
 * {@link wavetank.core.raft.RaftProfile}.
 */
public enum ServerRelease {
    V2_12_1("2.12.1", 2),
    V2_14_5("2.14.5", 4);

    private final String number;

    /** The highest API level that a request or configuration may require (NATS {@code JSApiLevel}). */
    public final int apiLevel;

    ServerRelease(String number, int apiLevel) {
        this.number = number;
        this.apiLevel = apiLevel;
    }

    /** Returns the version number, such as {@code 2.14.5}. */
    @Override
    public String toString() {
        return number;
    }
}
