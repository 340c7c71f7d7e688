package wavetank.sim.natscli.consumer;

import wavetank.core.api.consumer.ConsumerConfigBuilder;
import wavetank.core.api.consumer.DeliverPolicy;
import wavetank.sim.natscli.args.FiskDurations;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/** The {@code --deliver} flag, which selects a consumer's first message. */
final class DeliverPolicyFlag {
    private DeliverPolicyFlag() {}

    /** Sets the deliver policy from a policy name, a stream sequence or a duration before now. */
    static void apply(CliSession session, ConsumerConfigBuilder config, String policy) throws CommandException {
        switch (policy) {
            case "all" -> config.deliverPolicy(DeliverPolicy.ALL);
            case "last" -> config.deliverPolicy(DeliverPolicy.LAST);
            case "new", "next" -> config.deliverPolicy(DeliverPolicy.NEW);
            case "subject", "last_per_subject" -> config.deliverPolicy(DeliverPolicy.LAST_PER_SUBJECT);
            default -> applyStartPosition(session, config, policy);
        }
    }

    private static void applyStartPosition(CliSession session, ConsumerConfigBuilder config, String policy)
            throws CommandException {
        if (policy.matches("\\d+")) {
            config.deliverPolicy(DeliverPolicy.BY_START_SEQUENCE);
            config.optStartSeq(Long.parseUnsignedLong(policy));
            return;
        }
        config.deliverPolicy(DeliverPolicy.BY_START_TIME);
        try {
            config.optStartTime(session.now().minusNanos(FiskDurations.parse(policy)));
        } catch (FiskDurations.InvalidDurationException e) {
            throw CommandException.fatal("could not parse starting delta: " + e.getMessage());
        }
    }
}
