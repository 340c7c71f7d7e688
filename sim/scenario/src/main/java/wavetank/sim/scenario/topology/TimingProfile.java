package wavetank.sim.scenario.topology;

import wavetank.sim.scenario.text.Keyword;

/** Which timers the RAFT groups run with. */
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
