/**
 * How mirrors and sources copy messages of other streams. Where the copy is led, a {@link wavetank.core.source.SourceReplicator} for each origin asks for a
 * consumer; the origin's leader makes it, one of its {@link wavetank.core.source.DirectConsumerManager}, and it sends message by message. Both speak in {@link
 * wavetank.core.source.SourceMessage}s; who brings these from server to server is the business of the package above.
 */
@NullMarked
package wavetank.core.source;

import org.jspecify.annotations.NullMarked;
