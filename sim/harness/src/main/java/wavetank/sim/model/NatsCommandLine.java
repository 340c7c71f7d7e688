package wavetank.sim.model;

import java.util.List;

/**
 * A {@code nats} CLI command in a scenario.
 *
 * @param line the full command line, including the leading {@code nats} and any quotes
 * @param arguments the unquoted arguments after {@code nats}
 */
public record NatsCommandLine(TextTemplate line, List<TextTemplate> arguments) {
    public NatsCommandLine {
        arguments = List.copyOf(arguments);
    }

    /** Returns the command as written in the scenario. */
    public String text() {
        return line.text();
    }
}
