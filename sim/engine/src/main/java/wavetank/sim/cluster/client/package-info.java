/**
 * Clients and subject routing. Every client message passes through {@link wavetank.sim.cluster.client.ClientTransport}
 * to {@link wavetank.sim.cluster.client.SubjectRouter}, which sends it to subscribers, stream leaders and services, and
 * routes their responses back.
 */
@NullMarked
package wavetank.sim.cluster.client;

import org.jspecify.annotations.NullMarked;
