package wavetank.sim.model.topology;

import wavetank.sim.model.text.Keyword;

/** The set of Raft timeouts: those of a production server or those of the nats-server test suite. */
public enum TimingProfile implements Keyword {
    PRODUCTION("production"),
    TEST_SUITE("test-suite");

    private final String keyword;

    TimingProfile(String keyword) {
        this.keyword = keyword;
    }

    @Override
    public String keyword() {
        return keyword;
    }
}
