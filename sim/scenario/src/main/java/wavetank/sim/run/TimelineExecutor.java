package wavetank.sim.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import wavetank.core.kernel.Micros;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.explain.Explanation;
import wavetank.sim.explain.InvalidQuestionException;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.ConditionEvaluator;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.harness.fault.FaultInjector;
import wavetank.sim.harness.fault.UnsupportedHints;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.DeclaredExpectation;
import wavetank.sim.model.NatsCommandLine;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.ServerSelector;
import wavetank.sim.model.TextTemplate;
import wavetank.sim.model.TimelineEntry;
import wavetank.sim.model.Trigger;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.natscli.prompt.ScriptedPrompter;
import wavetank.sim.run.command.CommandResult;
import wavetank.sim.run.command.CommandRunner;
import wavetank.sim.run.expect.ExpectationEvaluator;
import wavetank.sim.run.output.RunOutput;

/** Executes the timeline entries of a scenario in order, in virtual time. */
final class TimelineExecutor {
    /** Handles {@code explain} entries. Returns empty if the explanation would be discarded. */
    @FunctionalInterface
    interface ExplainHandler {
        Optional<Explanation> explain(List<String> words);
    }

    /** An {@code every} entry and its next due time, in µs since the start of the timeline. */
    private static final class RepeatingEntry {
        final TimelineEntry entry;
        final long period;
        final long until;
        long dueAt;

        RepeatingEntry(TimelineEntry entry, Trigger.Every every, long now) {
            this.entry = entry;
            this.period = every.micros();
            this.until = every.untilMicros();
            this.dueAt = now + period;
        }
    }

    private final RunContext context;
    private final SelectorResolver selectors;
    private final ConditionEvaluator conditions;
    private final ClusterHarness harness;
    private final CommandRunner commands;

    private final ExpectationEvaluator expectations;
    private final RunOutput output;
    private final List<RepeatingEntry> repeatingEntries = new ArrayList<>();
    private final ExplainHandler explainHandler;
    private long endTime = Micros.NEVER;

    /** Number of completed actions. */
    private long completedActionCount;

    /**
     * During a replay, the number of actions after which to stop; otherwise {@link Micros#NEVER}. A replay also
     * executes entries that are due exactly at {@link #endTime}.
     */
    private long replayActionLimit = Micros.NEVER;

    TimelineExecutor(
            ClusterHarness harness,
            CommandRunner commands,
            ExpectationEvaluator expectations,
            ExplainHandler explainHandler,
            RunOutput output) {
        this.explainHandler = explainHandler;
        this.harness = harness;
        this.context = harness.context();
        this.selectors = harness.selectors();
        this.conditions = harness.conditions();
        this.commands = commands;
        this.expectations = expectations;
        this.output = output;
    }

    /**
     * Checks that every action can be simulated.
     *
     * @throws ScenarioException if one cannot
     */
    static void requireSupported(String file, List<TimelineEntry> entries) {
        for (TimelineEntry entry : entries) {
            entry.action().ifPresent(action -> {
                if (!(action instanceof Action.Operation) && !FaultInjector.supports(action)) {
                    throw new ScenarioException(
                            file,
                            entry.location(),
                            "'" + action.text() + "' is not supported with these parameters"
                                    + UnsupportedHints.forAction(action));
                }
            });
        }
    }

    /**
     * Executes entries until {@code until} µs after the start of the timeline and returns those that were not reached.
     */
    List<TimelineEntry> execute(List<TimelineEntry> entries, long until) {
        endTime = until;
        for (int i = 0; i < entries.size(); i++) {
            TimelineEntry entry = entries.get(i);
            if (hasReachedEnd()) {
                return entries.subList(i, entries.size());
            }
            long startedAt = context.time();
            if (entry.trigger() instanceof Trigger.Every every) {
                repeatingEntries.add(new RepeatingEntry(entry, every, context.time()));
            } else if (await(entry)) {
                perform(entry);
            } else if (hasReachedEnd()) {
                List<TimelineEntry> remaining = new ArrayList<>(entries.subList(i, entries.size()));
                remaining.set(0, entry.withWaitStartedAt(startedAt));
                return remaining;
            }
        }
        return List.of();
    }

    /** Returns the number of completed actions, excluding one that is in progress. */
    long completedActionCount() {
        return completedActionCount;
    }

    /** Counts an action that was performed outside the timeline. */
    void countExternalAction() {
        completedActionCount++;
    }

    /**
     * Replays {@code entries} until {@code actionCount} actions have completed, then advances to {@code time} µs after
     * the start of the timeline.
     */
    void replayUpTo(List<TimelineEntry> entries, long actionCount, long time) {
        replayActionLimit = actionCount;
        try {
            execute(entries, time);
        } catch (ReplayFinishedException e) {
            assert completedActionCount == actionCount : completedActionCount + " of " + actionCount;
        }
        context.advanceTo(time);
        replayActionLimit = Micros.NEVER;
        endTime = Micros.NEVER;
    }

    /** Thrown to stop a replay after its last action. */
    private static final class ReplayFinishedException extends RuntimeException {
        ReplayFinishedException() {
            super(null, null, false, false);
        }
    }

    private boolean hasReachedEnd() {
        return replayActionLimit == Micros.NEVER ? context.time() >= endTime : context.time() > endTime;
    }

    /** Advances to {@code time} µs after the start of the timeline, executing repeating entries as they become due. */
    void advanceTo(long time) {
        long stop = Math.min(time, endTime);
        for (RepeatingEntry next = nextDue(stop); next != null; next = nextDue(stop)) {
            context.advanceTo(Math.max(next.dueAt, context.time()));
            next.dueAt += next.period;
            perform(next.entry);
        }
        context.advanceTo(Math.max(stop, context.time()));
    }

    private @Nullable RepeatingEntry nextDue(long until) {
        RepeatingEntry first = null;
        for (RepeatingEntry candidate : repeatingEntries) {
            if (candidate.dueAt <= Math.min(until, candidate.until)
                    && (first == null || candidate.dueAt < first.dueAt)) {
                first = candidate;
            }
        }
        return first;
    }

    /** Waits until the entry is due. Returns false if its condition times out or the run ends first. */
    private boolean await(TimelineEntry entry) {
        Trigger trigger = entry.trigger();
        if (trigger instanceof Trigger.At at) {
            advanceTo(at.micros());
        } else if (trigger instanceof Trigger.After after) {
            advanceTo(context.time() + after.micros());
        } else if (trigger instanceof Trigger.OnCondition onCondition) {
            return await(entry, onCondition);
        }
        return !hasReachedEnd() || entry.trigger() instanceof Trigger.Next;
    }

    private boolean await(TimelineEntry entry, Trigger.OnCondition onCondition) {
        long timeoutAt = context.time() + onCondition.withinMicros();
        long deadline = Math.min(timeoutAt, endTime);
        boolean met = conditions.holds(onCondition.condition());
        while (!met && context.time() < deadline) {
            RepeatingEntry next = nextDue(deadline);
            long stop = next == null ? deadline : Math.max(next.dueAt, context.time());
            met = context.await(() -> conditions.holds(onCondition.condition()), stop - context.time());
            if (!met && next != null) {
                next.dueAt += next.period;
                perform(next.entry);
            }
        }
        if (!met && timeoutAt <= endTime) {
            expectations.recordFailure(
                    entry.location(),
                    "when: " + onCondition.text(),
                    "timed out after " + DurationFormat.format(onCondition.withinMicros()));
        }
        if (!met) {
            return false;
        }
        conditions.markMet(onCondition.condition());
        if (entry.action().isEmpty()) {
            output.onEntry(context.time(), "when " + onCondition.text());
        }
        return true;
    }

    // ---- executing actions

    private void perform(TimelineEntry entry) {
        if (completedActionCount == replayActionLimit) {
            throw new ReplayFinishedException();
        }
        performAction(entry);
        completedActionCount++;
    }

    private void performAction(TimelineEntry entry) {
        entry.note().ifPresent(note -> output.onEntry(context.time(), note));
        if (entry.action().isPresent()) {
            try {
                perform(entry, entry.action().get());
            } catch (FaultInjector.NotApplicableException e) {
                expectations.recordFailure(
                        entry.location(), entry.action().get().text(), String.valueOf(e.getMessage()));
            } catch (ScriptedPrompter.ScriptMismatchException e) {
                throw new ScenarioException(context.scenario().file(), entry.location(), "answers: " + e.getMessage());
            }
        }
        for (DeclaredExpectation expectation : entry.expect()) {
            expectations.check(expectation);
        }
    }

    private void perform(TimelineEntry entry, Action action) throws FaultInjector.NotApplicableException {
        if (action instanceof Action.Run run) {
            runCommand(entry, run.command(), true);
        } else if (action instanceof Action.Show show) {
            runCommand(entry, show.command(), false);
        } else if (action instanceof Action.Api api) {
            output.onEntry(context.time(), "api " + expand(api.requestSubject()));
            commands.sendApiRequest(
                    expand(api.requestSubject()),
                    expand(api.body()),
                    api.user().orElse(context.scenario().user()));
        } else if (action instanceof Action.Explain explain) {
            explain(entry, explain);
        } else if (action instanceof Action.Wait wait) {
            output.onEntry(context.time(), action.text());
            advanceTo(context.time() + wait.micros());
        } else {
            executeInHarness(entry, action);
        }
    }

    private void explain(TimelineEntry entry, Action.Explain explain) throws FaultInjector.NotApplicableException {
        List<String> words = new ArrayList<>();
        for (TextTemplate word : explain.arguments()) {
            String expanded = expand(word);
            words.add(
                    expanded.matches("\\$[A-Za-z_][\\w-]*")
                            ? resolveSingle(new ServerSelector.Labeled(expanded.substring(1)))
                                    .name()
                            : expanded);
        }
        output.onEntry(context.time(), "explain " + expand(explain.line()));
        try {
            explainHandler.explain(words).ifPresent(explanation -> output.onExplanation(context.time(), explanation));
        } catch (InvalidQuestionException e) {
            throw new ScenarioException(context.scenario().file(), entry.location(), "explain: " + e.getMessage());
        }
    }

    private void executeInHarness(TimelineEntry entry, Action action) throws FaultInjector.NotApplicableException {
        ActionOutcome outcome = harness.execute(action, entry.faultDurationMicros());
        entry.label().ifPresent(selectors::bindName);
        if (action instanceof ClientAction) {
            boolean failed = outcome instanceof ActionOutcome.Failure;
            commands.setLastResult(failed, outcome.text());
            if (failed && !entry.expectsFailure()) {
                expectations.recordFailure(entry.location(), action.text(), outcome.text());
            }
        }
    }

    private void runCommand(TimelineEntry entry, NatsCommandLine command, boolean mustSucceed)
            throws FaultInjector.NotApplicableException {
        String line = expand(command.line());
        List<String> args = new ArrayList<>();
        for (TextTemplate argument : command.arguments()) {
            args.add(expand(argument));
        }
        Optional<SimServer> via = Optional.empty();
        if (entry.via().isPresent()) {
            via = Optional.of(resolveSingle(entry.via().get()));
        }
        List<String> answers = new ArrayList<>();
        for (TextTemplate promptAnswer : entry.promptReplies()) {
            answers.add(expand(promptAnswer));
        }
        output.onEntry(context.time(), line);
        CommandResult result =
                commands.run(line, args, via, answers.isEmpty() ? Optional.empty() : Optional.of(answers));
        if (mustSucceed && result.exit() != 0 && !entry.expectsFailure()) {
            expectations.recordFailure(entry.location(), line, "the command failed with exit status " + result.exit());
        }
    }

    /** Replaces each selector in the template with the name of the single server that it matches. */
    private String expand(TextTemplate template) throws FaultInjector.NotApplicableException {
        StringBuilder text = new StringBuilder();
        for (TextTemplate.Part part : template.parts()) {
            if (part instanceof TextTemplate.Literal literal) {
                text.append(literal.text());
            } else {
                text.append(resolveSingle(((TextTemplate.Placeholder) part).selector())
                        .name());
            }
        }
        return text.toString();
    }

    private SimServer resolveSingle(ServerSelector selector) throws FaultInjector.NotApplicableException {
        List<SimServer> servers = selectors.resolve(selector);
        if (servers.size() != 1) {
            throw new FaultInjector.NotApplicableException(
                    "${" + selector.text() + "} matches " + (servers.isEmpty() ? "no server" : "more than one server"));
        }
        return servers.get(0);
    }
}
