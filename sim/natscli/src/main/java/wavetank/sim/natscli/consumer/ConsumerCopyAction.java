package wavetank.sim.natscli.consumer;

import java.util.List;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.common.AssetSelector;
import wavetank.sim.natscli.common.QueryFlags;

/**
 * Implementation of {@code consumer copy}. Like natscli v0.4.0, it accepts the flags of {@code consumer add} but
 * ignores those for queue and priority groups, waiting pulls, replicas, storage, metadata and pausing.
 */
final class ConsumerCopyAction {
    private ConsumerCopyAction() {}

    static int run(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        JsmClient api = session.jetStream();
        AssetSelector selector = new AssetSelector(session, api, false);
        String stream = args.argument("stream");
        String source = args.argument("source");
        if (selector.findConsumer(stream, source).isEmpty()) {
            stream = selector.selectStreamForConsumer(stream).name();
        }
        ConsumerInfo sourceInfo;
        try {
            sourceInfo = api.consumerInfo(stream, source);
        } catch (CommandException e) {
            throw e.withContext("could not load source Consumer");
        }
        ConsumerConfig copyConfig = applyFlags(session, sourceInfo.config());
        ConsumerInfo created;
        try {
            created = api.createConsumer(stream, copyConfig);
        } catch (CommandException e) {
            throw e.withContext("Consumer creation failed");
        }
        if (copyConfig.isDurable()) {
            ConsumerInfoActions.printInfo(session, created, false);
        }
        return 0;
    }

    private static ConsumerConfig applyFlags(CliSession session, ConsumerConfig sourceConfig) throws CommandException {
        ParsedArgs args = session.args();
        ConsumerConfigBuilder config = sourceConfig.toBuilder();
        if (args.isTrue("ephemeral")) {
            config.durableName("");
        } else {
            config.durableName(args.argument("destination"));
            config.name(config.durableName());
        }
        if (!args.string("deliver").isEmpty()) {
            DeliverPolicyFlag.apply(session, config, args.string("deliver"));
        }
        if (!args.string("ack").isEmpty()) {
            config.ackPolicy(ConsumerConfigWizard.parseAckPolicy(args.string("ack")));
        }
        if (!args.string("replay").isEmpty()) {
            config.replayPolicy(ConsumerConfigWizard.parseReplayPolicy(args.string("replay")));
        }
        List<String> filters = args.strings("filter");
        if (filters.size() == 1) {
            config.filterSubject(filters.get(0));
        } else if (!filters.isEmpty()) {
            config.filterSubjects(filters);
        }
        ConsumerEditAction.applySharedFlags(config, args);
        applyDeliveryFlags(config, args);
        return config.build();
    }

    private static void applyDeliveryFlags(ConsumerConfigBuilder config, ParsedArgs args) throws CommandException {
        config.deliverSubject(args.isTrue("pull") ? "" : config.deliverSubject());
        if (args.number("bps") > 0) {
            config.rateLimitBps(args.number("bps"));
        }
        if (!config.deliverSubject().isEmpty()) {
            if (!args.string("heartbeat").isEmpty()) {
                config.idleHeartbeatNanos(QueryFlags.parseDuration(args, "heartbeat"));
            }
            config.flowControl(args.isExplicit("flow-control") ? args.isTrue("flow-control") : config.flowControl());
        }
    }
}
