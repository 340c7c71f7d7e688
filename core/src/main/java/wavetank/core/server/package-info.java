/**
 * One simulated server. {@link wavetank.core.server.JetStreamServer} is the way in: it takes what arrives and hands it to its parts. {@link
 * wavetank.core.server.env.NodeRegistry} is what it knows of the others, {@link wavetank.core.server.meta.MetaController} its member of the meta group, {@link
 * wavetank.core.server.replica.StreamManager} the streams that it holds, {@link wavetank.core.server.replica.ConsumerManager} their consumers ({@link wavetank.core.server.replica.MigrationDriver} moves them, {@link
 * wavetank.core.server.replica.RetentionEnforcer} lets go of what is acknowledged), {@link wavetank.core.server.handler.ApiDispatcher} who answers which request. The world around it is
 * {@link wavetank.core.server.env.ServerRuntime}.
 */
@NullMarked
package wavetank.core.server;

import org.jspecify.annotations.NullMarked;
