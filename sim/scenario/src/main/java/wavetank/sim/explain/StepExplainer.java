package wavetank.sim.explain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import wavetank.sim.model.text.Numbers;

/** Explains one event loop step, or an invariant violation, by replaying the run with a {@link CauseLog}. */
final class StepExplainer {
    private static final Pattern SERVER_PLACEHOLDER = Pattern.compile("#(\\d+)");

    private final ExplainContext context;
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Object> facts = new LinkedHashMap<>();

    StepExplainer(ExplainContext context) {
        this.context = context;
    }

    Explanation explainStep(List<String> words) {
        String text = words.size() == 1 ? words.get(0).replace(",", "") : "";
        long stepCount = context.cluster().loop().eventCount();
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) < 1 || Long.parseLong(text) > stepCount) {
            throw new InvalidQuestionException("'step' requires a step number (1 to " + stepCount + " so far)");
        }
        long targetStep = Long.parseLong(text);
        CauseLog log = replayWithCauseLog(targetStep);
        facts.put("question", "step");
        facts.put("step", targetStep);
        CauseLog.Cause targetEvent = log.targetEvent();
        if (targetEvent == null) {
            lines.add("Step " + Numbers.formatGrouped(targetStep)
                    + ": not a Raft event (a scheduled task or other traffic between servers)");
        } else {
            lines.add(TextLayout.justify(
                    "Step " + Numbers.formatGrouped(targetStep),
                    "at " + TextLayout.formatClock(context.toRunTime(targetEvent.time))));
        }
        addCausalChain(targetEvent);
        return new Explanation(lines, facts);
    }

    Explanation explainViolation() {
        facts.put("question", "violation");
        List<String> report = context.violation();
        facts.put("violated", !report.isEmpty());
        if (report.isEmpty()) {
            lines.add(
                    "No invariant has been violated so far. Liveness and final-state checks run at the end of a run.");
            return new Explanation(lines, facts);
        }
        report.forEach(line -> lines.addAll(TextLayout.wrap(line, 2)));
        lines.add("Events leading to the violation:");
        addCausalChain(replayWithCauseLog(0).lastEvent());
        return new Explanation(lines, facts);
    }

    private CauseLog replayWithCauseLog(long targetStep) {
        CauseLog[] log = new CauseLog[1];
        context.replay(cluster -> {
            log[0] = new CauseLog(targetStep, cluster.loop()::eventCount);
            return log[0];
        });
        return log[0];
    }

    private void addCausalChain(CauseLog.@Nullable Cause last) {
        List<Object> chain = new ArrayList<>();
        if (last != null) {
            for (CauseLog.Cause cause : last.chain()) {
                String description = SERVER_PLACEHOLDER
                        .matcher(cause.description)
                        .replaceAll(m -> serverName(Integer.parseInt(m.group(1))));
                String serverPrefix = cause.server < 0 ? "" : serverName(cause.server) + " ";
                String at = TextLayout.formatClock(context.toRunTime(cause.time));
                lines.addAll(
                        TextLayout.wrap("  " + at + "  step " + cause.step + "  " + serverPrefix + description, 16));
                Map<String, Object> fact = new LinkedHashMap<>();
                fact.put("step", cause.step);
                fact.put("at_us", context.toRunTime(cause.time));
                fact.put("text", serverPrefix + description);
                chain.add(fact);
            }
        }
        facts.put("chain", chain);
    }

    private String serverName(int server) {
        return context.cluster().servers().get(server).name();
    }
}
