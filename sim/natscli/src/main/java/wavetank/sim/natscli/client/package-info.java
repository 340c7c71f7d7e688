/**
 * The interfaces through which the CLI reaches servers, files and the terminal, and its API clients. An embedder
 * supplies a {@link CliEnvironment} and a {@link CliConnection}. Each command runs in a {@link CliSession} and uses the
 * API clients and consumers in this package, which send the same requests as jsm.go and nats.go.
 */
@NullMarked
package wavetank.sim.natscli.client;

import org.jspecify.annotations.NullMarked;
