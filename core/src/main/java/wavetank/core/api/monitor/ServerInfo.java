package wavetank.core.api.monitor;

import java.time.Instant;
import java.util.List;

/**
 * The sender of a system message.
 *
 * @param id the server's nkey, regenerated at each start: 56 characters starting with {@code N}
 * @param flags capability bits: 1 for JetStream, 2 for binary snapshots, 4 for Raft traffic in the asset's own account
 *     (NATS {@code AccountNRG})
 * @param seq number of system messages that the server has sent
 */
public record ServerInfo(
        String name,
        String host,
        String id,
        String cluster,
        String domain,
        String version,
        List<String> tags,
        boolean jetStream,
        int flags,
        long seq,
        Instant time) {}
