/**
 * Consumer replicas. {@link wavetank.core.consumer.ConsumerNode} is the state machine of a consumer's Raft group and
 * applies committed operations to a {@link wavetank.core.consumer.ConsumerState}. On the leader,
 * {@link wavetank.core.consumer.ConsumerLeader} takes the next message from
 * {@link wavetank.core.consumer.PendingMessages}, finds its recipient through {@link wavetank.core.consumer.PullQueue}
 * or {@link wavetank.core.consumer.PushTarget}, and passes acknowledgments to
 * {@link wavetank.core.consumer.AckHandler}.
 */
@NullMarked
package wavetank.core.consumer;

import org.jspecify.annotations.NullMarked;
