package wavetank.sim.model;

import java.util.Optional;
import wavetank.core.api.consumer.ConsumerConfig;

/**
 * A consumer that is created before time zero.
 *
 * @param location location of the declaration
 * @param config the configuration sent to the server, which applies its own defaults
 * @param leader the leader at time zero
 * @param unprocessed number of stream messages that are still undelivered at time zero; empty for all
 */
public record ConsumerSpec(
        SourceLocation location,
        String name,
        ConsumerConfig config,
        Optional<String> leader,
        Optional<Long> unprocessed) {}
