package wavetank.sim.natscli.consumer;

import java.time.Instant;
import java.util.Optional;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.kernel.DurationStrings;
import wavetank.sim.json.natscli.EventMessage;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.Confirmations;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.prompt.Prompter;

/** Implementations of {@code consumer pause} and {@code consumer resume}. */
final class ConsumerPauseActions {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private ConsumerPauseActions() {}

    static int pause(CliSession session) throws CommandException {
        JsmClient api = session.jetStream();
        ConsumerInfo info = ConsumerEditAction.selectConsumer(session, api);
        requireApiLevel(api, "pausing Consumers requires NATS Server 2.11");
        String until = session.args().argument("until");
        if (until.isEmpty()) {
            String defaultValue = Humanize.localTime(session.now().plusSeconds(3_600), session.zone());
            until = session.prompt(new Prompter.Input(
                    "Pause until (time or duration)",
                    "Sets the time in either a duration like 1h30m or a timestamp like '" + defaultValue + "'",
                    defaultValue,
                    true));
        }
        Instant time = ConsumerConfigWizard.parsePauseDeadline(session, until);
        String name = info.streamName() + " > " + info.name();
        if (!confirmUnlessForced(
                session, "Really pause Consumer " + name + " until " + Humanize.localTime(time, session.zone()))) {
            return 0;
        }
        EventMessage response = api.pauseConsumer(info.streamName(), info.name(), Optional.of(time));
        if (!response.bool("paused")) {
            throw CommandException.of("pause request failed, perhaps due to a time in the past");
        }
        long seconds = Math.round((double) response.number("pause_remaining") / NANOS_PER_SECOND);
        session.printLine("Paused " + name + " until "
                + Humanize.localTime(response.time("pause_until"), session.zone()) + " ("
                + DurationStrings.format(seconds * NANOS_PER_SECOND) + ")");
        return 0;
    }

    static int resume(CliSession session) throws CommandException {
        JsmClient api = session.jetStream();
        ConsumerInfo info = ConsumerEditAction.selectConsumer(session, api);
        requireApiLevel(api, "resuming Consumers requires NATS Server 2.11");
        if (!info.paused()) {
            throw CommandException.of("consumer is not paused");
        }
        String name = info.streamName() + " > " + info.name();
        if (!confirmUnlessForced(session, "Really resume Consumer " + name)) {
            return 0;
        }
        api.pauseConsumer(info.streamName(), info.name(), Optional.empty());
        Instant until = info.ts().plusNanos(info.pauseRemainingNanos());
        session.printLine("Consumer " + name + " was resumed while previously paused until "
                + Humanize.localTime(until, session.zone()));
        return 0;
    }

    private static boolean confirmUnlessForced(CliSession session, String question) throws CommandException {
        return session.args().isTrue("force") || Confirmations.confirm(session, question);
    }

    private static void requireApiLevel(JsmClient api, String errorMessage) throws CommandException {
        if (api.accountInfo().api().level() < 1) {
            throw CommandException.of(errorMessage);
        }
    }
}
