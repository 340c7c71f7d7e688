package wavetank.core.server.env;

/** Which version a server says it has, and what a client may ask of it; what it does differently is in its {@link wavetank.core.raft.RaftProfile}. */
public enum ServerRelease {
    V2_12_1("2.12.1", 2),
    V2_14_5("2.14.5", 4);

    private final String number;

    /** NATS {@code JSApiLevel}: what a stream or request may need. */
    public final int apiLevel;

    ServerRelease(String number, int apiLevel) {
        this.number = number;
        this.apiLevel = apiLevel;
    }

    /** As people write it: {@code 2.14.5}. */
    @Override
    public String toString() {
        return number;
    }
}
