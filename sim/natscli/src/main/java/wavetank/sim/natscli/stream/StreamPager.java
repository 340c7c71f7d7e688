package wavetank.sim.natscli.stream;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.core.api.consumer.ReplayPolicy;
import wavetank.core.api.stream.Retention;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.DeliveryMetadata;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.BodyFormatter;
import wavetank.sim.natscli.format.Humanize;

/**
 * Implementation of {@code stream view}: pages through a stream with a temporary consumer (jsm.go {@code StreamPager}).
 */
final class StreamPager {
    private static final int MAX_PAGE_SIZE = 25;
    private static final int DEFAULT_PAGE_SIZE = 10;
    private static final long MICROS_PER_SECOND = 1_000_000;

    /**
     * Maximum wait for the next message of a page. It can be short, because the server sends a status message as soon
     * as it has no more messages.
     */
    private static final long NEXT_MESSAGE_TIMEOUT_MICROS = MICROS_PER_SECOND / 10;

    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private final CliSession session;
    private final ParsedArgs args;
    private final JsmClient api;

    private StreamPager(CliSession session) throws CommandException {
        this.session = session;
        this.args = session.args();
        this.api = session.jetStream();
    }

    static int run(CliSession session) throws CommandException {
        if (!session.isInteractive()) {
            throw CommandException.of("interactive stream paging requires a valid terminal");
        }
        return new StreamPager(session).run();
    }

    private int run() throws CommandException {
        int pageSize = pageSize();
        AssetSelector.SelectedStream selected =
                new AssetSelector(session, api, false).selectStream(args.argument("stream"));
        StreamInfo stream = StreamInfoActions.loadInfo(api, selected, "");
        if (stream.config().retention() != Retention.LIMITS) {
            throw CommandException.of("stream view is simulated only for streams with limits retention");
        }
        ConsumerConfig config = consumerConfig();
        api.createConsumer(selected.name(), config);
        try {
            boolean wantsNextPage = true;
            while (wantsNextPage) {
                wantsNextPage = showPage(selected.name(), config.name(), pageSize);
            }
        } finally {
            deleteConsumerQuietly(selected.name(), config.name());
        }
        return 0;
    }

    /** Deletes the consumer and ignores errors; the server removes it after an hour of inactivity anyway. */
    private void deleteConsumerQuietly(String stream, String consumer) {
        try {
            api.deleteConsumer(stream, consumer);
        } catch (CommandException ignored) {
            // The consumer expires on its own.
        }
    }

    private int pageSize() throws CommandException {
        long requestedSize = args.argument("size").isEmpty() ? DEFAULT_PAGE_SIZE : args.numberArgument("size");
        if (requestedSize > MAX_PAGE_SIZE) {
            session.log("Page size is limited to 25, setting to 25...");
        }
        return (int) Math.min(requestedSize, MAX_PAGE_SIZE);
    }

    private ConsumerConfig consumerConfig() throws CommandException {
        Instant now = session.now();
        ConsumerConfigBuilder config = ConsumerConfig.builder()
                .description("JSM Stream Pager")
                .name("stream_pager_" + now.getEpochSecond() + now.getNano());
        config.durableName(config.name());
        config.ackPolicy(AckPolicy.EXPLICIT);
        config.ackWaitNanos(30 * NANOS_PER_SECOND);
        config.replayPolicy(ReplayPolicy.INSTANT);
        config.filterSubject(args.string("subject").isEmpty() ? ">" : args.string("subject"));
        config.inactiveThresholdNanos(3_600 * NANOS_PER_SECOND);
        config.numReplicas(1);
        config.memStorage(true);
        if (args.durationNanos("since") > 0) {
            config.deliverPolicy(DeliverPolicy.BY_START_TIME);
            config.optStartTime(now.minusNanos(args.durationNanos("since")));
        } else if (args.number("id") > 0) {
            config.deliverPolicy(DeliverPolicy.BY_START_SEQUENCE);
            config.optStartSeq(args.number("id"));
        }
        return config.build();
    }

    /** Prints one page and returns whether the user wants another. */
    private boolean showPage(String stream, String consumer, int pageSize) throws CommandException {
        Payload body = RequestWriter.write(new ApiRequest.Next(pageSize, 0, true, 0, 0));
        String subject = api.apiSubject("CONSUMER.MSG.NEXT." + stream + "." + consumer);
        List<CliConnection.Message> page = session.connection()
                .requestMany(
                        subject,
                        Headers.NONE,
                        body,
                        new CliConnection.ResponseLimits(pageSize, 5 * MICROS_PER_SECOND, NEXT_MESSAGE_TIMEOUT_MICROS));
        int shownCount = 0;
        for (CliConnection.Message message : page) {
            if (message.headers().get("Status").isEmpty()) {
                session.connection().publish(message.reply(), Headers.NONE, Payload.of("+ACK"));
                show(message);
                shownCount++;
            }
        }
        if (shownCount < pageSize) {
            session.log("Reached apparent end of data");
            return false;
        }
        return session.confirm("Next Page?", true);
    }

    private void show(CliConnection.Message message) {
        if (args.isTrue("raw")) {
            session.printLine(message.payload().text());
            return;
        }
        DeliveryMetadata delivery = DeliveryMetadata.parse(message.reply());
        session.printLine(
                delivery == null
                        ? "Subject: " + message.subject() + " Reply: " + message.reply()
                        : "[" + delivery.streamSeq() + "] Subject: " + message.subject() + " Received: "
                                + Humanize.localTime(delivery.time(), session.zone()));
        if (!message.headers().isEmpty()) {
            session.printLine("");
            message.headers()
                    .fields()
                    .forEach(header -> session.printLine("  " + header.name() + ": " + header.value()));
        }
        String stream = delivery == null ? "" : delivery.stream();
        session.print(new BodyFormatter(session).formatBlock(message.payload(), message.subject(), stream));
    }
}
