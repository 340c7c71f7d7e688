package wavetank.core.server.env;

import java.util.List;
import wavetank.core.raft.RaftView;

/**
 * What takes the place of the meta leader's chance while a scenario sets its scene: the real server has no such thing.
 *
 * @param servers where new streams go, in order; empty = by chance
 * @param leader who leads new groups first, and takes over from leaders that name nobody; {@link RaftView#NO_PEER} = by chance
 */
public record PlacementOverride(List<Integer> servers, int leader) {
    public static final PlacementOverride NONE = new PlacementOverride(List.of(), RaftView.NO_PEER);

    public PlacementOverride {
        servers = List.copyOf(servers);
    }
}
