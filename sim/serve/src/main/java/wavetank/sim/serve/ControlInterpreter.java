package wavetank.sim.serve;

import java.util.Locale;
import java.util.stream.Collectors;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.ScenarioException;
import wavetank.sim.model.text.DurationFormat;
import wavetank.sim.run.ScenarioRun;

/**
 * Executes control commands for a cluster that runs under {@code wavetank serve}: scenario actions, {@code status} and
 * {@code speed}.
 */
final class ControlInterpreter {
    private static final String INPUT_SOURCE_NAME = "ctl";
    private static final String STATUS = "status";
    private static final String VERBATIM_VERB = "DO";
    private static final String SPEED = "speed";

    private final ScenarioRun run;
    private final ControlOutput output;
    private final TimeScale timeScale;
    private int lineCount;

    /**
     * Creates an interpreter.
     *
     * @param output the output that {@code run} writes to
     */
    ControlInterpreter(ScenarioRun run, ControlOutput output, TimeScale timeScale) {
        this.run = run;
        this.output = output;
        this.timeScale = timeScale;
    }

    /**
     * Converts a control request, published to {@code $WAVETANK.CTL.<verb>}, to a command line. For example, the verb
     * {@code LAME.DUCK} with the body {@code n1} becomes {@code lame duck n1}. For the verb {@code DO}, the body is the
     * whole line.
     */
    static String toCommandLine(String verb, String body) {
        if (verb.equals(VERBATIM_VERB)) {
            return body;
        }
        String command = verb.toLowerCase(Locale.ROOT).replace('.', ' ').replace('_', ' ');
        return body.isBlank() ? command : command + " " + body.strip();
    }

    ControlResponse execute(String line) {
        String text = line.strip();
        if (text.equals(STATUS)) {
            return ControlResponse.ok(status());
        }
        if (text.startsWith(SPEED + " ")) {
            return setSpeed(text.substring(SPEED.length()).strip());
        }
        try {
            output.drainResponse();
            run.execute(run.parseLine(INPUT_SOURCE_NAME, ++lineCount, text).entry());
            return output.drainResponse();
        } catch (ScenarioException e) {
            return ControlResponse.error(String.valueOf(e.getMessage()));
        }
    }

    private ControlResponse setSpeed(String text) {
        return TimeScale.parseSpeed(text)
                .map(speed -> {
                    timeScale.setSpeed(speed);
                    return ControlResponse.ok(SPEED + " " + text);
                })
                .orElseGet(() -> ControlResponse.error(
                        "invalid speed '" + text + "': expected a factor such as 10x, max, or 0"));
    }

    /** Returns the virtual time and the state of each server. */
    private String status() {
        SimCluster cluster = run.cluster();
        return DurationFormat.format(run.time()) + " "
                + cluster.servers().stream()
                        .map(ControlInterpreter::formatState)
                        .collect(Collectors.joining(" "));
    }

    private static String formatState(SimServer server) {
        return server.name() + "=" + server.state().name().toLowerCase(Locale.ROOT);
    }
}
