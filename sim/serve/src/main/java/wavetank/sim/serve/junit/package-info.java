/**
 * JUnit 5 support for testing NATS applications. Annotate a test class with
 * {@link wavetank.sim.serve.junit.WavetankCluster} to serve it a simulated cluster. Only this package needs
 * {@code junit-jupiter-api} on the class path.
 */
@NullMarked
package wavetank.sim.serve.junit;

import org.jspecify.annotations.NullMarked;
