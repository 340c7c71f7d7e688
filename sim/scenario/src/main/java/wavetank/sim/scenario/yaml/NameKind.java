package wavetank.sim.scenario.yaml;

import wavetank.sim.scenario.text.Keyword;

/** Kinds of names that one part of a file gives and another uses. */
public enum NameKind implements Keyword {
    CLUSTER("cluster"),
    SERVER("server"),
    ACCOUNT("account"),
    STREAM("stream"),
    /** By {@code STREAM > CONSUMER}. */
    CONSUMER("consumer"),
    WORKLOAD("workload");

    private final String keyword;

    NameKind(String keyword) {
        this.keyword = keyword;
    }

    @Override
    public String keyword() {
        return keyword;
    }
}
