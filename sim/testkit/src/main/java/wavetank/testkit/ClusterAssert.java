package wavetank.testkit;

import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.AbstractAssert;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.context.ClusterInspector;
import wavetank.sim.harness.export.CheckLog;
import wavetank.sim.harness.invariant.Anomaly;
import wavetank.sim.harness.invariant.ConvergenceStatus;
import wavetank.sim.harness.invariant.MessageAudit;
import wavetank.sim.model.Condition;
import wavetank.sim.model.Expectation.CountMetric;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.DurationFormat;

/**
 * Assertions on a whole cluster. They cover the streams and consumers of all accounts, and never change the cluster.
 * Obtain an instance from {@link ClusterAssertions#assertThat(Cluster)}.
 */
public class ClusterAssert extends AbstractAssert<ClusterAssert, Cluster> {
    /**
     * Creates the assertions. AssertJ's soft assertions need this constructor; tests call
     * {@link ClusterAssertions#assertThat(Cluster)}.
     *
     * @param actual the cluster
     */
    public ClusterAssert(Cluster actual) {
        super(actual, ClusterAssert.class);
    }

    /**
     * Verifies that no acknowledged message is lost. The definition is that of the {@code lost} figure of a scenario.
     *
     * <p>A message is <em>lost</em> if all of these are true:
     *
     * <ul>
     *   <li>Its acknowledgment reached the test, a workload or any other client, or it was preloaded.
     *   <li>It was not removed by a limit, its age, a purge, a deletion, a rollup, the retention policy or the deletion
     *       of its stream.
     *   <li>Its stream cannot get it back. If a leader can commit, this means that the leader lacks the message or has
     *       another one at its sequence. Otherwise it means that the store and the Raft log of every replica, running
     *       or stopped, lack it.
     * </ul>
     *
     * <p>The assertion is valid at any instant. An election or a stopped server makes messages
     * {@linkplain #hasNoUnavailableMessages() unavailable}, not lost.
     *
     * @return this assertion object
     * @throws AssertionError if a message is lost; the message lists the streams and sequences
     */
    public ClusterAssert hasNoLostMessages() {
        MessageAudit audit = harness().messageLedger().audit();
        if (!checks().count(CountMetric.LOST, 0, 0, audit.lost())) {
            throw lossFailure("no lost messages", audit);
        }
        return this;
    }

    /**
     * Verifies that at least one message is {@linkplain #hasNoLostMessages() lost}, for a test that demonstrates a loss.
     *
     * @return this assertion object
     * @throws AssertionError if no message is lost
     */
    public ClusterAssert hasLostMessages() {
        MessageAudit audit = harness().messageLedger().audit();
        if (!checks().count(CountMetric.LOST, 1, Long.MAX_VALUE, audit.lost())) {
            throw lossFailure("lost messages", audit);
        }
        return this;
    }

    /**
     * Verifies that the number of {@linkplain #hasNoLostMessages() lost} messages is within a range.
     *
     * @param min the lowest acceptable number
     * @param max the highest acceptable number
     * @return this assertion object
     * @throws AssertionError if fewer or more messages are lost
     * @throws IllegalArgumentException if {@code min} is negative or exceeds {@code max}
     */
    public ClusterAssert hasLostMessagesBetween(long min, long max) {
        Arguments.requireAtLeast(min, 0, "min");
        Arguments.requireAtLeast(max, min, "max");
        MessageAudit audit = harness().messageLedger().audit();
        if (!checks().count(CountMetric.LOST, min, max, audit.lost())) {
            throw lossFailure(FailureReport.countBetween(min, max, "lost message"), audit);
        }
        return this;
    }

    private AssertionError lossFailure(String expected, MessageAudit audit) {
        List<MessageAudit.StreamAudit> lossy = audit.streams().stream()
                .filter(stream -> !stream.lost().isEmpty())
                .toList();
        return report(
                "Expected " + expected + ", but " + actual.driver().failures().describeLoss(audit.streams()),
                groupsOf(lossy.isEmpty() ? audit.streams() : lossy));
    }

    /**
     * Verifies that no acknowledged message is unavailable. A message is <em>unavailable</em> if it is neither removed
     * nor {@linkplain #hasNoLostMessages() lost}, but its stream has no leader that can commit.
     *
     * @return this assertion object
     * @throws AssertionError if a message is unavailable
     */
    public ClusterAssert hasNoUnavailableMessages() {
        MessageAudit audit = harness().messageLedger().audit();
        List<MessageAudit.StreamAudit> affected = audit.streams().stream()
                .filter(stream -> stream.unavailable() > 0)
                .toList();
        if (!checks().count(CountMetric.UNAVAILABLE, 0, 0, audit.unavailable())) {
            throw report(
                    "Expected no unavailable messages, but "
                            + actual.driver().failures().describeUnavailability(affected),
                    groupsOf(affected));
        }
        return this;
    }

    private List<GroupRef> groupsOf(List<MessageAudit.StreamAudit> streams) {
        return streams.stream().map(actual.driver().failures()::groupOf).toList();
    }

    /**
     * Verifies that the meta group and every stream and consumer {@linkplain GroupAssert#hasConverged() has converged}.
     * The assertion does not wait; call {@link Cluster#healAndSettle()} first.
     *
     * @return this assertion object
     * @throws AssertionError if a group has not converged; the message gives the reason for each
     */
    public ClusterAssert hasConverged() {
        List<ConvergenceStatus.Problem> problems =
                ConvergenceStatus.problems(harness().context());
        if (!checks().condition(new Condition.AllConverged(), problems.isEmpty())) {
            throw report(
                    "Expected the cluster to have converged, but it has not:" + FailureReport.details(problems),
                    actual.driver().failures().groupsOf(problems));
        }
        return this;
    }

    /**
     * Verifies that the meta group has a leader that can commit, so that streams and consumers can be created and
     * changed. For other assertions on the meta group, use {@code assertThat(cluster.meta())}.
     *
     * @return this assertion object
     * @throws AssertionError if it has none
     */
    public ClusterAssert hasMetaLeader() {
        GroupRef meta = new GroupRef.Meta();
        boolean hasLeader = harness().inspector().committingLeader(meta).isPresent();
        if (!checks().condition(new Condition.CanCommit(meta), hasLeader)) {
            throw report("Expected a meta leader, but no leader can commit.", List.of(meta));
        }
        return this;
    }

    /**
     * Verifies that the meta group and every stream and consumer has a leader that can commit. Unlike
     * {@link #hasConverged()}, this tolerates stopped and lagging followers.
     *
     * @return this assertion object
     * @throws AssertionError if a group has none
     */
    public ClusterAssert hasLeaderInEveryGroup() {
        ClusterInspector inspector = harness().inspector();
        List<GroupRef> leaderless = inspector.allGroups().stream()
                .filter(group -> inspector.committingLeader(group).isEmpty())
                .toList();
        List<Condition> canCommit = inspector.allGroups().stream()
                .<Condition>map(Condition.CanCommit::new)
                .toList();
        if (!checks().condition(new Condition.And(canCommit), leaderless.isEmpty())) {
            throw report(
                    "Expected a leader in every group, but no leader can commit in:"
                            + FailureReport.lines(
                                    leaderless.stream().map(PeerTable::name).toList()),
                    leaderless);
        }
        return this;
    }

    /**
     * Verifies that exactly these streams exist, according to the running server with the most recent metadata.
     *
     * @param names the stream names in any order, or none to verify that there is no stream; if several accounts use a
     *     name, all but the first stream of that name are written {@code ACCOUNT/NAME}
     * @return this assertion object
     * @throws AssertionError if other streams exist, or if no server with JetStream is running
     */
    public ClusterAssert hasStreams(String... names) {
        List<String> expected = Arguments.sortedNames(names, "names");
        ClusterInspector inspector = harness().inspector();
        List<String> streams =
                inspector.streams().stream().map(inspector::reference).sorted().toList();
        boolean isKnown = inspector.assignments().isPresent();
        if (!isKnown || !streams.equals(expected)) {
            throw report(
                    "Expected the streams " + expected + ", but "
                            + (isKnown ? "the cluster has " + streams : "no server with JetStream is running") + ".",
                    List.of(new GroupRef.Meta()));
        }
        return this;
    }

    /**
     * Verifies that none of the anomalies that the builder {@linkplain ClusterBuilder#allow allowed} has occurred so
     * far. Any other anomaly has already thrown an {@link InvariantViolationError}.
     *
     * @return this assertion object
     * @throws AssertionError if an anomaly has occurred
     */
    public ClusterAssert hasNoAnomalies() {
        List<String> lines = new ArrayList<>();
        for (Anomaly anomaly : harness().violationPolicy().anomalies()) {
            lines.add(anomaly.invariant() + " (" + anomaly.invariant().title() + "): "
                    + FailureReport.count(anomaly.count(), "occurrence") + ", the first at "
                    + DurationFormat.formatMillis(anomaly.firstAt()));
        }
        if (!lines.isEmpty()) {
            throw report(
                    "Expected no anomalies, but these invariants were broken:" + FailureReport.lines(lines),
                    harness().inspector().allGroups());
        }
        return this;
    }

    private CheckLog checks() {
        return actual.driver().checks();
    }

    private ClusterHarness harness() {
        objects.assertNotNull(info, actual);
        return actual.harness();
    }

    private AssertionError report(String summary, List<GroupRef> groups) {
        return failure("%s", actual.driver().describeFailure(summary, groups));
    }
}
