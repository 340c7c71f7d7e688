package wavetank.sim.scenario;

import java.util.Optional;
import wavetank.core.api.consumer.ConsumerConfig;

/**
 * A consumer that exists before t0.
 *
 * @param location where the file says it
 * @param config as it is sent to the server, which fills in what is not set
 * @param leader who leads it at t0
 * @param unprocessed how many of the stream's messages are left for it at t0; empty = all
 */
public record ConsumerSpec(
        SourceLocation location,
        String name,
        ConsumerConfig config,
        Optional<String> leader,
        Optional<Long> unprocessed) {}
