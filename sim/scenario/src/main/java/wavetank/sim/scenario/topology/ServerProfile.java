package wavetank.sim.scenario.topology;

import wavetank.sim.scenario.text.Keyword;

/** Whose behaviour the servers show where versions differ. */
public enum ServerProfile implements Keyword {
    V2_14_5("2.14.5"),
    V2_12_1("2.12.1"),
    /** RAFT by the paper: every append, vote and commit answer after fsync. */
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
