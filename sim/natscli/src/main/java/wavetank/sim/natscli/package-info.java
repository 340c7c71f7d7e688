/**
 * A reimplementation of the {@code nats} CLI that sends the same requests and prints the same output as the real one.
 * It reaches a cluster only through {@link wavetank.sim.natscli.client.CliConnection}, so it works equally against a
 * simulated cluster and a captured exchange, and it does not depend on the simulation engine.
 *
 * <p>{@link NatsCli} runs one command, given a {@link wavetank.sim.natscli.client.CommandIo} and a
 * {@link wavetank.sim.natscli.client.CliEnvironment}. Control flow, flags and requests follow natscli v0.4.0 in every
 * style; styles differ in output, prompts and a few validation errors.
 *
 * <p>Each command group has its own package, in which a {@code *Commands} class defines the flags and help, the
 * {@code *Action} classes send the requests, and the {@code *Report} classes render the responses. The groups build on
 * {@code common}, {@code client}, {@code prompt}, {@code format}, {@code expr} and {@code args}.
 */
@NullMarked
package wavetank.sim.natscli;

import org.jspecify.annotations.NullMarked;
