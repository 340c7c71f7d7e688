package wavetank.sim.scenario.phrase;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import wavetank.sim.model.Condition;
import wavetank.sim.model.Expectation;
import wavetank.sim.model.Expectation.CountMetric;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.NumericComparison;
import wavetank.sim.model.NumericComparison.Operator;
import wavetank.sim.model.Rate;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.LatencySpec;

/** Tests of the parsers for selectors, conditions, expectations, templates, latencies, rates and seeds. */
final class PhraseParsersTest {
    private static final GroupRef ORDERS = new GroupRef.Stream("ORDERS");
    private static final GroupRef WORK = new GroupRef.Consumer("ORDERS", "WORK");
    private static final TemplateParser TEMPLATES = new TemplateParser("victim"::equals);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n1",
                "n1-c1",
                "[n1, n2]",
                "one",
                "minority",
                "majority",
                "all",
                "any of [n1, n2]",
                "leader of ORDERS",
                "leader of ORDERS > WORK",
                "meta leader",
                "one follower of ORDERS",
                "followers of ORDERS",
                "replicas of ORDERS",
                "non-replicas of ORDERS",
                "cluster east",
                "tag ssd",
                "that server",
                "$victim",
                "all but leader of ORDERS",
                "all but [n1, any of [n2, n3]]",
                "one follower of meta"
            })
    void selectorsRoundTrip(String text) {
        assertThat(SelectorParser.parse(text).text()).isEqualTo(text);
    }

    @Test
    void leaderOfMetaEqualsMetaLeader() {
        assertThat(SelectorParser.parse("leader of meta")).isEqualTo(SelectorParser.parse("meta leader"));
        assertThat(SelectorParser.parse(" leader  of ORDERS>WORK ")).isEqualTo(new ServerSelector.LeaderOf(WORK));
    }

    @Test
    void errorInNestedSelectorReportsOffsetInWholeText() {
        assertThatThrownBy(() -> SelectorParser.parse("all but [n1, leadr of X]"))
                .isInstanceOfSatisfying(
                        SyntaxException.class, e -> assertThat(e.offset()).isEqualTo(12))
                .hasMessageContaining("closest form: 'leader of X'");
    }

    @Test
    void readsEveryCondition() {
        assertThat(ConditionParser.parse("ORDERS has a leader")).isEqualTo(new Condition.HasLeader(ORDERS));
        assertThat(ConditionParser.parse("meta has no leader"))
                .isEqualTo(new Condition.HasNoLeader(new GroupRef.Meta()));
        assertThat(ConditionParser.parse("ORDERS leader is n2"))
                .isEqualTo(new Condition.LeaderIs(ORDERS, new ServerSelector.Server("n2")));
        assertThat(ConditionParser.parse("ORDERS > WORK leader changed")).isEqualTo(new Condition.LeaderChanged(WORK));
        assertThat(ConditionParser.parse("ORDERS is current")).isEqualTo(new Condition.IsCurrent(ORDERS));
        assertThat(ConditionParser.parse("replica n3 of ORDERS lags by at least 1,000"))
                .isEqualTo(new Condition.ReplicaLags(new ServerSelector.Server("n3"), ORDERS, 1_000));
        assertThat(ConditionParser.parse("ORDERS has 3 replicas")).isEqualTo(new Condition.HasReplicas(ORDERS, 3));
        assertThat(ConditionParser.parse("$victim holds no replica"))
                .isEqualTo(new Condition.HoldsReplicas(new ServerSelector.Labeled("victim"), 0));
        assertThat(ConditionParser.parse("all holds 6 replicas"))
                .isEqualTo(new Condition.HoldsReplicas(new ServerSelector.All(), 6));
        assertThat(ConditionParser.parse("n4 is online"))
                .isEqualTo(new Condition.IsOnline(new ServerSelector.Server("n4")));
        assertThat(ConditionParser.parse("n4 is offline"))
                .isEqualTo(new Condition.IsOffline(new ServerSelector.Server("n4")));
        assertThat(ConditionParser.parse("ORDERS has at least 10000 messages"))
                .isEqualTo(new Condition.HasMessages("ORDERS", 10_000));
        assertThat(ConditionParser.parse("workloads done and ORDERS is current"))
                .isEqualTo(new Condition.And(List.of(new Condition.WorkloadsDone(), new Condition.IsCurrent(ORDERS))));
    }

    @ParameterizedTest
    @CsvSource({
        "': 5', EQUAL, 5, 5",
        "': <= 5', AT_MOST, 5, 5",
        "': >= 5', AT_LEAST, 5, 5",
        "'> 5', MORE, 5, 5",
        "': < 5', LESS, 5, 5",
        "' between 1 and 5', BETWEEN, 1, 5",
        "': between 1 and 5', BETWEEN, 1, 5"
    })
    void readsComparisons(String text, Operator operator, long low, long high) {
        assertThat(new ExpectationParser(TEMPLATES).parse("lost" + text))
                .isEqualTo(new Expectation.Count(CountMetric.LOST, new NumericComparison(operator, low, high)));
    }

    @Test
    void readsEveryKindOfExpectation() {
        assertThat(expectation("no violations")).isInstanceOf(Expectation.NoViolations.class);
        assertThat(expectation("n4 holds no replica")).isInstanceOf(Expectation.ConditionHolds.class);
        assertThat(expectation("ORDERS has 3 replicas and ORDERS is current"))
                .isInstanceOf(Expectation.ConditionHolds.class);
        assertThat(expectation("lost only in the 2m before F1"))
                .isInstanceOf(Expectation.LossLimitedToWindowBeforeFault.class);
        assertThat(expectation("meta leader changed: <= 2"))
                .isEqualTo(
                        new Expectation.LeaderChanges(new GroupRef.Meta(), NumericComparison.of(Operator.AT_MOST, 2)));
        assertThat(expectation("ORDERS leader changed")).isInstanceOf(Expectation.ConditionHolds.class);
        assertThat(expectation("new leader of ORDERS within: 20s"))
                .isEqualTo(new Expectation.NewLeaderWithin(ORDERS, 20_000_000));
        assertThat(expectation("replicas of ORDERS: equal")).isEqualTo(new Expectation.ReplicasEqual("ORDERS"));
        assertThat(expectation("publish errors: <= 50")).isInstanceOf(Expectation.Count.class);
        assertThat(expectation("max catch-up time: <= 20ms")).isInstanceOf(Expectation.DurationStatistic.class);
        assertThat(expectation("acked by n1 during F1: 0")).isInstanceOf(Expectation.AckCountDuringFault.class);
        assertThat(expectation("output of last command equals: a/b.txt"))
                .isEqualTo(new Expectation.OutputEquals("a/b.txt"));
        assertThat(expectation("command fails")).isInstanceOf(Expectation.CommandFails.class);
        assertThat(expectation("command fails: peer remap failed (10075)"))
                .isInstanceOf(Expectation.CommandFails.class);
        assertThat(expectation("lost > 0 in at least 90% of seeds")).isInstanceOf(Expectation.MinimumPassRate.class);
    }

    @Test
    void outputExpectationKeepsTheWholeText() {
        Expectation.OutputContains contains = (Expectation.OutputContains)
                expectation("output of last command contains: leader: ${victim}, and\nmore");
        assertThat(contains.text().expand(ServerSelector::text)).isEqualTo("leader: $victim, and\nmore");
    }

    private static Expectation expectation(String text) {
        return new ExpectationParser(TEMPLATES).parse(text);
    }

    @Test
    void bareWordInPlaceholderIsALabelOrAServerName() {
        assertThat(TEMPLATES.parse("${victim}-${n1}").expand(s -> "<" + s.text() + ">"))
                .isEqualTo("<$victim>-<n1>");
    }

    @Test
    void commandKeepsArgumentsAndSelectors() {
        var command =
                TEMPLATES.parseCommand("nats stream cluster step-down 'MY S' --preferred=${one follower of ORDERS}");
        assertThat(command.arguments().stream().map(t -> t.expand(s -> "n2")))
                .containsExactly("stream", "cluster", "step-down", "MY S", "--preferred=n2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "1ms",
                "1ms..3ms",
                "normal(5ms, 1ms)",
                "exp(1ms, 3ms)",
                "lognormal(1ms, 8ms)",
                "[0s, 1ms, 2ms, 3ms, 4ms, 5ms, 6ms, 7ms, 8ms, 9ms, 10ms]"
            })
    void latenciesRoundTrip(String text) {
        LatencySpec latency = LatencyParser.parse(text);
        assertThat(latency.text()).isEqualTo(text);
    }

    @Test
    void ratesAreExact() {
        Rate rate = RateParser.parse("3/s");
        assertThat(rate.dueMicros(1)).isEqualTo(333_333);
        assertThat(rate.dueMicros(3_000_000)).isEqualTo(1_000_000_000_000L);
        assertThat(RateParser.parse("0.5/s").dueMicros(1)).isEqualTo(2_000_000);
        assertThat(RateParser.parse("6/m").dueMicros(1)).isEqualTo(10_000_000);
    }

    @Test
    void parsesTopologyOption() {
        assertThat(TopologySpecParser.parse("c1:3,C2:2").serverNames())
                .containsExactly("n1-c1", "n2-c1", "n3-c1", "n1-c2", "n2-c2");
        assertThatThrownBy(() -> TopologySpecParser.parse("c1:3,C1:2")).hasMessageContaining("duplicate cluster C1");
        assertThatThrownBy(() -> TopologySpecParser.parse("c1")).hasMessageContaining("NAME:SERVERS");
    }

    @Test
    void seedsMayBeRanges() {
        assertThat(SeedRangeParser.parse("1..100").last()).isEqualTo(100);
        assertThat(SeedRangeParser.parse("-7").first()).isEqualTo(-7);
    }
}
