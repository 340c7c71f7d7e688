package wavetank.core.server.env;

import java.util.List;
import wavetank.core.raft.RaftView;

/**
 * Replaces a server's random placement choices while a scenario is set up. Real servers have no equivalent.
 *
 * @param servers the servers for new streams, in order; empty for a random choice
 * @param leader the first leader of new groups, and the successor for step-downs that name none;
 *     {@link RaftView#NO_PEER} for a random choice
 */
public record PlacementOverride(List<Integer> servers, int leader) {
    public static final PlacementOverride NONE = new PlacementOverride(List.of(), RaftView.NO_PEER);

    public PlacementOverride {
        servers = List.copyOf(servers);
    }
}
