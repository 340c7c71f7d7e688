/**
 * One replica of a consumer. {@link wavetank.core.consumer.ConsumerNode} drives its RAFT node and applies what is committed to its {@link
 * wavetank.core.consumer.ConsumerState}. While it leads, {@link wavetank.core.consumer.ConsumerLeader} brings together which message is next ({@link
 * wavetank.core.consumer.PendingMessages}), who gets it ({@link wavetank.core.consumer.PullQueue}, {@link wavetank.core.consumer.PushTarget}) and what clients say
 * about it ({@link wavetank.core.consumer.AckHandler}). Where it begins says {@link wavetank.core.consumer.StartSequence}.
 */
@NullMarked
package wavetank.core.consumer;

import org.jspecify.annotations.NullMarked;
