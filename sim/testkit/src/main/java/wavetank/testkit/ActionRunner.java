package wavetank.testkit;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.fault.FaultInjector.NotApplicableException;
import wavetank.sim.model.Action;

/** Performs {@linkplain ClusterAction actions} and {@linkplain FaultSchedule schedules} on a cluster. */
final class ActionRunner {
    private final ClusterDriver driver;
    private final RunContext context;

    ActionRunner(ClusterDriver driver) {
        this.driver = driver;
        this.context = driver.harness().context();
    }

    /** Performs an action, and throws if it does not apply or its request fails. */
    void perform(ClusterAction action) {
        driver.requireChangeable();
        try {
            Action translated = translate(action);
            driver.requireSuccess(translated, attempt(action, translated));
        } catch (NotApplicableException e) {
            throw new IllegalStateException(
                    "'" + action + "' does not apply: " + e.getMessage() + " " + driver.position(), e);
        }
    }

    /** Performs an action and returns true, or logs why it does not apply. The harness logs a failed request. */
    boolean performOrSkip(ClusterAction action) {
        driver.requireChangeable();
        try {
            attempt(action, translate(action));
            return true;
        } catch (NotApplicableException e) {
            driver.harness().log("skipped '" + action + "': " + e.getMessage());
            return false;
        }
    }

    /** Performs the steps, and then waits until each fault that has a duration has ended. */
    void run(FaultSchedule schedule) {
        driver.requireChangeable();
        requireKnownNames(schedule);
        long end = context.time();
        for (FaultSchedule.Step step : schedule.steps()) {
            driver.runFor(Arguments.micros(step.delay(), "delay"));
            if (performOrSkip(step.action())) {
                end = Math.max(
                        end, context.time() + durationMicros(step.action()).orElse(0));
            }
        }
        driver.runFor(Math.max(0, end - context.time()));
    }

    /**
     * Rejects an unknown name before the first step changes the cluster. The steps that follow the addition of a server
     * are checked when they run, because they may name that server.
     */
    private void requireKnownNames(FaultSchedule schedule) {
        TargetResolver targets = new TargetResolver(driver);
        for (ClusterAction action : schedule.actions()) {
            action.arguments().forEach(targets::requireKnownNames);
            if (action.kind() == ActionKind.ADD_SERVER) {
                return;
            }
        }
    }

    private Action translate(ClusterAction action) throws NotApplicableException {
        return action.translate(new ActionTranslator(driver));
    }

    private ActionOutcome attempt(ClusterAction action, Action translated) throws NotApplicableException {
        return driver.attempt(translated, action.kind().isReversible() ? durationMicros(action) : OptionalLong.empty());
    }

    private static OptionalLong durationMicros(ClusterAction action) {
        Optional<Duration> duration = action.duration();
        return duration.isPresent()
                ? OptionalLong.of(Arguments.micros(duration.get(), "duration"))
                : OptionalLong.empty();
    }
}
