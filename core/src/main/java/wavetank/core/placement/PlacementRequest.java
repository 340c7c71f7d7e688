package wavetank.core.placement;

import java.util.List;

/**
 * The constraints for selecting a stream's peers.
 *
 * @param replicas total number of peers to return
 * @param configReplicas the configured replica count, which can differ from {@code replicas} during a scale-down or
 *     move
 * @param maxBytes the stream's size limit in bytes, or -1 for none
 * @param tags required server tags; a tag that starts with {@code !} must be absent
 * @param existing peers to keep, in order
 * @param replacedPeerCount number of peers at the start of {@code existing} that are being replaced, and that the unique
 *     tag check therefore ignores
 * @param excludedPeers peers that must not be selected
 * @param uniqueTag tag prefix for which every peer must have a different value, or empty
 * @param maxHaAssets maximum number of Raft nodes per server, or 0 for no limit
 */
public record PlacementRequest(
        int replicas,
        int configReplicas,
        String cluster,
        long maxBytes,
        List<String> tags,
        List<Integer> existing,
        int replacedPeerCount,
        List<Integer> excludedPeers,
        String uniqueTag,
        int maxHaAssets) {}
