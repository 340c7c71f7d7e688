package wavetank.core.server.replica;

import static wavetank.core.kernel.Micros.MINUTE;
import static wavetank.core.kernel.Micros.SECOND;

import wavetank.core.api.Inbox;
import wavetank.core.api.ServerContext;
import wavetank.core.kernel.RandomStream;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.MetaEntry;
import wavetank.core.raft.LogLevel;
import wavetank.core.server.env.ServerRuntime;

/**
 * Proposes the removal of inactive consumers, and retries with backoff because a forwarded proposal can be lost (NATS
 * {@code deleteNotActive}).
 */
final class InactiveConsumerReaper {
    private static final long RETRY_MIN = 30 * SECOND;
    private static final long RETRY_JITTER = 30 * SECOND;
    private static final long RETRY_MAX = 5 * MINUTE;

    private final ServerContext env;
    private final ServerRuntime runtime;
    private final ReplicaRegistry replicas;
    private final MetaProposer meta;

    InactiveConsumerReaper(ServerContext env, ServerRuntime runtime, ReplicaRegistry replicas, MetaProposer meta) {
        this.env = env;
        this.runtime = runtime;
        this.replicas = replicas;
        this.meta = meta;
    }

    void remove(HostedConsumer consumer) {
        proposeRemoval(consumer.assignment);
        long delay = RETRY_MIN
                + env.random()
                        .below(
                                RETRY_JITTER,
                                RandomStream.TIMER_JITTER,
                                env.server(),
                                consumer.assignment.name().hashCode(),
                                env.now());
        env.scheduler().schedule(delay, () -> retryIfPresent(consumer, delay));
    }

    private void proposeRemoval(ConsumerAssignment assignment) {
        meta.forward(new MetaEntry.RemoveConsumer(
                assignment.client(),
                assignment.stream(),
                assignment.name(),
                assignment.group().name(),
                Inbox.NONE));
    }

    private void retryIfPresent(HostedConsumer consumer, long delay) {
        ConsumerAssignment assignment = consumer.assignment;
        if (!replicas.contains(consumer) || !consumer.node.isLeader()) {
            return;
        }
        runtime.log(
                LogLevel.WARN,
                "Consumer assignment for '" + assignment.account() + " > " + assignment.stream() + " > "
                        + assignment.name() + "' not cleaned up, retrying");
        proposeRemoval(assignment);
        long nextDelay = delay < RETRY_MAX ? 2 * delay : delay;
        env.scheduler().schedule(nextDelay, () -> retryIfPresent(consumer, nextDelay));
    }
}
