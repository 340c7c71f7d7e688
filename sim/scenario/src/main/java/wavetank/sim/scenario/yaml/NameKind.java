package wavetank.sim.scenario.yaml;

import wavetank.sim.model.text.Keyword;

/** The kinds of name that a scenario declares and references. */
public enum NameKind implements Keyword {
    CLUSTER("cluster"),
    SERVER("server"),
    ACCOUNT("account"),
    STREAM("stream"),
    /** Qualified as {@code STREAM > CONSUMER}. */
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
