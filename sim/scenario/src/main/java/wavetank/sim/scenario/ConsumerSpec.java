package wavetank.sim.scenario;

import java.util.Optional;
import wavetank.core.api.consumer.ConsumerConfig;

/**
 * A consumer that is created before t0.
 *
 * @param location location of the declaration
 * @param config the configuration sent to the server, which applies its own defaults
 * @param leader the leader at t0
 * @param unprocessed number of stream messages that are still undelivered at t0; empty for all
 */
public record ConsumerSpec(
        SourceLocation location,
        String name,
        ConsumerConfig config,
        Optional<String> leader,
        Optional<Long> unprocessed) {}
