package wavetank.testkit;

import java.util.List;

/**
 * The configuration and state of a server at one instant.
 *
 * @param name the server's name
 * @param cluster the name of its cluster; empty for a standalone server
 * @param tags its placement tags
 * @param running whether its process exists, even if it is paused or shutting down
 * @param paused whether its process is paused
 * @param reachable whether a client can connect to it
 * @param replicas the number of streams and consumers that are assigned to it
 */
public record ServerDescription(
        String name,
        String cluster,
        List<String> tags,
        boolean running,
        boolean paused,
        boolean reachable,
        int replicas) {
    /** Copies the list of tags. */
    public ServerDescription {
        tags = List.copyOf(tags);
    }
}
