package wavetank.sim.model.topology;

import wavetank.sim.model.text.Keyword;

/** The server version whose behavior is simulated. */
public enum ServerProfile implements Keyword {
    V2_14_5("2.14.5"),
    V2_12_1("2.12.1"),
    /** Raft as specified in the Raft paper: appends, votes and commits are acknowledged only after fsync. */
    TEXTBOOK("textbook");

    private final String keyword;

    ServerProfile(String keyword) {
        this.keyword = keyword;
    }

    @Override
    public String keyword() {
        return keyword;
    }
}
