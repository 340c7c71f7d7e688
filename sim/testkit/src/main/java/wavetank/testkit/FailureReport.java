package wavetank.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import wavetank.sim.check.Invariant;
import wavetank.sim.check.Severity;
import wavetank.sim.check.Violation;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.invariant.ConvergenceStatus;
import wavetank.sim.harness.invariant.MessageAudit;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.model.text.Numbers;

/**
 * Writes the messages of failed assertions, timeouts and invariant violations. After its summary, each message gives
 * the seed and virtual time, the peers of the affected groups, the active faults, the last relevant events, and the way
 * to export the run. Writing a message does not affect the simulation.
 */
final class FailureReport {
    private static final int MAX_GROUPS = 5;
    private static final int MAX_DETAILS = 10;
    private static final int MAX_EVENTS = 15;

    private static final String EXPORT_HINT =
            "To replay this run, call cluster.writeScenario(file) and pass the file to 'wavetank run'.";

    private final ClusterHarness harness;
    private final EventHistory history = new EventHistory();

    /** Creates a report that covers the events from now on. */
    FailureReport(ClusterHarness harness) {
        this.harness = harness;
        harness.addListener(history);
    }

    /** Returns the error for a condition that did not become true. */
    AssertionError timeout(Duration limit) {
        List<ConvergenceStatus.Problem> problems = ConvergenceStatus.problems(harness.context());
        String summary =
                "The condition of runUntil was still false after " + Arguments.format(limit) + " of virtual time.";
        if (problems.isEmpty()) {
            List<GroupRef> groups = harness.inspector().allGroups();
            return new AssertionError(describe(
                    summary + " Every group has a leader and current replicas.",
                    groups.size() == 1 ? groups : groups.subList(1, groups.size())));
        }
        // The condition is opaque, so it may concern a stream that is healthy.
        List<GroupRef> groups = new ArrayList<>(groupsOf(problems));
        harness.inspector().allGroups().stream()
                .filter(GroupRef.Stream.class::isInstance)
                .forEach(groups::add);
        return new AssertionError(describe(summary + " The cluster has not converged:" + details(problems), groups));
    }

    /** Returns the error for a violation, or for an anomaly that is not allowed. */
    InvariantViolationError violation(Violation violation) {
        Invariant invariant = violation.invariant();
        boolean isAnomaly = violation.severity() == Severity.ANOMALY;
        Optional<GroupRef> group = harness.eventLogger().groupOf(violation.group());
        StringBuilder summary = new StringBuilder("Invariant " + invariant + " (" + invariant.title() + ") was broken");
        if (group.isPresent()) {
            summary.append(" in ").append(PeerTable.name(group.get()));
        } else if (!violation.group().isEmpty()) {
            summary.append(" in Raft group ").append(violation.group());
        }
        summary.append(" at ")
                .append(DurationFormat.formatMillis(harness.context().toRunTime(violation.at())));
        summary.append(":\n  expected: ").append(violation.expected());
        summary.append("\n  actual:   ").append(violation.actual());
        if (!violation.servers().isEmpty()) {
            List<String> names = harness.cluster().serverNames();
            summary.append("\n  servers:  ")
                    .append(String.join(
                            ", ",
                            violation.servers().stream()
                                    .map(names::get)
                                    .distinct()
                                    .toList()));
        }
        if (isAnomaly) {
            summary.append(
                            "\nReal NATS servers can also do this after such faults. To accept it, call allow(Invariant.")
                    .append(invariant)
                    .append(") on the cluster's builder.");
        }
        List<GroupRef> groups = new ArrayList<>(group.stream().toList());
        if (groups.isEmpty() || groups.get(0) instanceof GroupRef.Meta) {
            groups.addAll(harness.inspector().allGroups());
        }
        return new InvariantViolationError(
                describe(summary.toString(), groups, harness.context().toRunTime(violation.at())),
                invariant,
                isAnomaly);
    }

    /** Returns the complete message for a failure that affects the given groups, most important first. */
    String describe(String summary, List<GroupRef> affected) {
        return describe(summary, affected, harness.context().time());
    }

    /** Lists only the events up to {@code failedAt} (µs), because a call such as a settle continues after an anomaly. */
    private String describe(String summary, List<GroupRef> affected, long failedAt) {
        List<GroupRef> groups = affected.stream().distinct().toList();
        List<GroupRef> shown = groups.subList(0, Math.min(MAX_GROUPS, groups.size()));
        StringBuilder out = new StringBuilder(summary);
        out.append("\n\nSeed ").append(harness.seed());
        out.append(", virtual time ")
                .append(DurationFormat.formatMillis(harness.context().time()))
                .append('\n');
        for (GroupRef group : shown) {
            new PeerTable(harness.context(), group).appendTo(out.append('\n'));
        }
        if (groups.size() > shown.size()) {
            out.append("\nNot shown: ")
                    .append(count(groups.size() - shown.size(), "more group"))
                    .append('\n');
        }
        List<String> faults = harness.faults().describeActive();
        if (!faults.isEmpty()) {
            out.append("\nActive faults:").append(lines(faults)).append('\n');
        }
        appendEvents(out, shown, failedAt);
        return out.append('\n').append(EXPORT_HINT).toString();
    }

    private void appendEvents(StringBuilder out, List<GroupRef> groups, long until) {
        List<String> otherPrefixes = harness.inspector().allGroups().stream()
                .filter(group -> !groups.contains(group) && !isStreamOfAny(group, groups))
                .map(group -> group.text() + ": ")
                .toList();
        List<EventHistory.Event> relevant = history.events().stream()
                .filter(event -> event.time() <= until)
                .filter(event -> event.isAction() || otherPrefixes.stream().noneMatch(event.text()::startsWith))
                .toList();
        List<EventHistory.Event> last = relevant.subList(Math.max(0, relevant.size() - MAX_EVENTS), relevant.size());
        if (last.isEmpty()) {
            return;
        }
        out.append(
                last.size() == history.count()
                        ? "\nEvents:\n"
                        : "\nLast relevant events (" + last.size() + " of " + Numbers.formatGrouped(history.count())
                                + "):\n");
        int width =
                DurationFormat.formatMillis(last.get(last.size() - 1).time()).length();
        for (EventHistory.Event event : last) {
            String time = DurationFormat.formatMillis(event.time());
            out.append(" ".repeat(2 + Math.max(0, width - time.length()))).append(time);
            out.append("  ").append(event.text()).append('\n');
        }
    }

    private static boolean isStreamOfAny(GroupRef group, List<GroupRef> groups) {
        return groups.stream()
                .anyMatch(other -> other instanceof GroupRef.Consumer consumer
                        && group.equals(new GroupRef.Stream(consumer.stream())));
    }

    // ---- parts of summaries

    /** Returns the end of a sentence that says how many messages of the streams are lost, with a line for each stream. */
    String describeLoss(List<MessageAudit.StreamAudit> streams) {
        MessageAudit audit = new MessageAudit(streams);
        if (audit.lost() == 0) {
            long expected = streams.stream()
                    .mapToLong(MessageAudit.StreamAudit::expected)
                    .sum();
            return "none is lost among " + count(expected, "acknowledged message")
                    + (audit.unavailable() == 0
                            ? "."
                            : " (" + Numbers.formatGrouped(audit.unavailable()) + " unavailable).");
        }
        return count(audit.lost(), "acknowledged message") + (audit.lost() == 1 ? " is" : " are") + " lost:"
                + lines(streams.stream()
                        .filter(stream -> !stream.lost().isEmpty())
                        .map(this::describeLoss)
                        .toList());
    }

    private String describeLoss(MessageAudit.StreamAudit stream) {
        LongSummaryStatistics ackTimes = stream.lost().stream()
                .mapToLong(message -> harness.context().toRunTime(message.ackedAt()))
                .summaryStatistics();
        String first = ackTimes.getMin() < 0 ? "the setup" : DurationFormat.formatMillis(ackTimes.getMin());
        String last = ackTimes.getMax() < 0 ? "the setup" : DurationFormat.formatMillis(ackTimes.getMax());
        return groupOf(stream).text() + ": "
                + Numbers.formatGrouped(stream.lost().size()) + " of "
                + Numbers.formatGrouped(stream.expected()) + " (" + stream.cause() + ")\n    "
                + sequences(stream.lost().stream()
                        .map(MessageAudit.LostMessage::seq)
                        .toList())
                + ", acknowledged " + (first.equals(last) ? "at " + first : "between " + first + " and " + last);
    }

    /** Returns the end of a sentence that says how many messages of the streams are unavailable. */
    String describeUnavailability(List<MessageAudit.StreamAudit> streams) {
        return count(new MessageAudit(streams).unavailable(), "acknowledged message")
                + " cannot be read until a leader can commit:"
                + lines(streams.stream()
                        .map(stream -> groupOf(stream).text() + ": " + Numbers.formatGrouped(stream.unavailable()))
                        .toList());
    }

    GroupRef groupOf(MessageAudit.StreamAudit stream) {
        return new GroupRef.Stream(harness.inspector().reference(stream.account(), stream.stream()));
    }

    /** Returns the groups with problems, those without a leader first and otherwise the meta group last. */
    List<GroupRef> groupsOf(List<ConvergenceStatus.Problem> problems) {
        return problems.stream()
                .map(ConvergenceStatus.Problem::group)
                .distinct()
                .sorted(Comparator.comparing((GroupRef group) ->
                                harness.inspector().committingLeader(group).isPresent())
                        .thenComparing(GroupRef.Meta.class::isInstance))
                .toList();
    }

    static String details(List<ConvergenceStatus.Problem> problems) {
        return lines(problems.stream().map(ConvergenceStatus.Problem::text).toList());
    }

    /** Formats the first few items as indented lines, each preceded by a line break. */
    static String lines(List<String> items) {
        StringBuilder out = new StringBuilder();
        items.stream().limit(MAX_DETAILS).forEach(item -> out.append("\n  ").append(item));
        if (items.size() > MAX_DETAILS) {
            out.append("\n  and ")
                    .append(Numbers.formatGrouped(items.size() - MAX_DETAILS))
                    .append(" more");
        }
        return out.toString();
    }

    /** Formats a number with a noun that has a regular plural, such as {@code 1,200 messages}. */
    static String count(long number, String noun) {
        return Numbers.formatGrouped(number) + " " + noun + (number == 1 ? "" : "s");
    }

    /** Formats a range of numbers with a noun. A {@code max} of {@link Long#MAX_VALUE} means no upper bound. */
    static String countBetween(long min, long max, String noun) {
        if (min == max) {
            return count(min, noun);
        }
        return max == Long.MAX_VALUE
                ? "at least " + count(min, noun)
                : "between " + Numbers.formatGrouped(min) + " and " + count(max, noun);
    }

    /** Formats an inclusive range of sequences. */
    static String range(long first, long last) {
        return first == last ? Long.toString(first) : first + ".." + last;
    }

    /** Formats the first few ranges of ascending sequences, such as {@code sequences 1..200, 204}. */
    static String sequences(List<Long> ascending) {
        List<String> ranges = new ArrayList<>();
        int start = 0;
        while (start < ascending.size() && ranges.size() < MAX_DETAILS) {
            int end = start;
            while (end + 1 < ascending.size() && ascending.get(end + 1) - ascending.get(end) <= 1) {
                end++;
            }
            ranges.add(range(ascending.get(start), ascending.get(end)));
            start = end + 1;
        }
        return (ascending.size() == 1 ? "sequence " : "sequences ")
                + String.join(", ", ranges)
                + (start < ascending.size() ? " and others" : "");
    }
}
