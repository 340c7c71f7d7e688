package wavetank.sim.natscli.pubsub;

import java.time.Instant;
import wavetank.sim.json.NatsCliJson;
import wavetank.sim.natscli.args.CliCommand;
import wavetank.sim.natscli.args.CliFlag;
import wavetank.sim.natscli.args.PositionalArgument;
import wavetank.sim.natscli.args.ValueType;
import wavetank.sim.natscli.client.CliAction;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;

/** Implementation of {@code rtt}: prints the average round-trip time to the connected server. */
public final class RttAction {
    private static final long DEFAULT_ITERATIONS = 5;
    private static final long NANOS_PER_MICRO = 1_000;

    private RttAction() {}

    public static CliCommand<CliAction> command() {
        return CliCommand.<CliAction>named("rtt", "Compute round-trip time to NATS server")
                .arguments(
                        PositionalArgument.of(ValueType.INT, "iterations", "How many round trips to do when testing"))
                .flags(CliFlag.bool("json", "Produce JSON output").withShortName('j'))
                .action(RttAction::run);
    }

    private static int run(CliSession session) throws CommandException {
        CliConnection connection = session.connection();
        long requestedIterations = session.args().numberArgument("iterations");
        long iterations = requestedIterations > 0 ? requestedIterations : DEFAULT_ITERATIONS;
        Instant start = connection.now();
        long totalMicros = 0;
        for (long i = 0; i < iterations; i++) {
            totalMicros += connection.ping();
        }
        String url = connection.info().url();
        long rttNanos = totalMicros / iterations * NANOS_PER_MICRO;
        if (session.args().isTrue("json")) {
            session.printLine(NatsCliJson.roundTripTime(url, start, rttNanos));
            return 0;
        }
        String average = Humanize.duration(CliStyle.MODERN, rttNanos);
        session.print(url + ":\n\n   " + url + ": " + average + "\n\n");
        return 0;
    }
}
