package wavetank.core.placement;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Selects the peers of a stream (NATS {@code selectPeerGroup}). Ties are broken by the order of the server list, which
 * the caller shuffles as nats-server does.
 */
public final class PeerSelector {
    private static final String NO_JETSTREAM_TAG = "!jetstream";

    private final PlacementRequest request;
    private final PlacementError error = new PlacementError();
    private final Set<String> usedUniqueTags = new HashSet<>();

    private PeerSelector(PlacementRequest request) {
        this.request = request;
    }

    /** Returns peers from {@code servers} that satisfy the request, or the reasons why there are too few. */
    public static PlacementResult select(PlacementRequest request, List<ServerView> servers) {
        return new PeerSelector(request).select(servers);
    }

    private PlacementResult select(List<ServerView> servers) {
        List<Integer> existing = request.existing();
        boolean isStandalone = servers.size() == 1 && servers.get(0).cluster().isEmpty();
        if (request.cluster().isEmpty() && !isStandalone) {
            error.miscellaneousIssue = true;
            return new PlacementResult.Rejected(error);
        }
        if (!existing.isEmpty() && existing.size() >= request.replicas()) {
            return new PlacementResult.Placed(existing.subList(0, request.replicas()));
        }
        String uniqueTag = effectiveUniqueTag();
        recordUniqueTagsOfExistingPeers(servers, uniqueTag);
        List<ServerView> candidates = new ArrayList<>();
        for (ServerView server : servers) {
            if (isCandidate(server, uniqueTag)) {
                candidates.add(server);
            }
        }
        return hasEnoughCandidates(candidates, servers)
                ? pickBestCandidates(candidates)
                : new PlacementResult.Rejected(error);
    }

    // These comparators are written out because Comparator.comparing chains add several ms to JVM startup.

    private static int compareByFreeSpace(ServerView a, ServerView b) {
        int order = Boolean.compare(a.offline(), b.offline());
        order = order == 0 ? Long.compare(b.available(), a.available()) : order;
        return order == 0 ? Integer.compare(a.streams(), b.streams()) : order;
    }

    private static int compareByReplicatedStreamCount(ServerView a, ServerView b) {
        int order = Boolean.compare(a.offline(), b.offline());
        return order == 0 ? Integer.compare(a.haStreams(), b.haStreams()) : order;
    }

    /**
     * Returns the tag prefix for which every peer must have a different tag (NATS {@code unique_tag}), or an empty
     * string if there is no such constraint. A placement tag with that prefix disables the constraint.
     */
    private String effectiveUniqueTag() {
        for (String tag : request.tags()) {
            if (!request.uniqueTag().isEmpty() && stripNegation(tag).startsWith(request.uniqueTag())) {
                return "";
            }
        }
        return request.uniqueTag();
    }

    private void recordUniqueTagsOfExistingPeers(List<ServerView> servers, String uniqueTag) {
        if (uniqueTag.isEmpty()) {
            return;
        }
        for (int i = request.replacedPeerCount(); i < request.existing().size(); i++) {
            for (ServerView server : servers) {
                if (server.peer() == request.existing().get(i)) {
                    String tag = firstTagWithPrefix(server, uniqueTag);
                    if (!tag.isEmpty()) {
                        usedUniqueTags.add(tag);
                    }
                }
            }
        }
    }

    private boolean isCandidate(ServerView server, String uniqueTag) {
        if (!server.cluster().equals(request.cluster())) {
            return false;
        }
        if (!server.reporting()) {
            error.offline = true;
            error.reject(server, "has not reported its usage");
            return false;
        }
        if (request.excludedPeers().contains(server.peer())
                || request.existing().contains(server.peer())) {
            return false;
        }
        return isJetStreamPlacementAllowed(server)
                && matchesTags(server)
                && hasCapacity(server)
                && tryClaimUniqueTag(server, uniqueTag);
    }

    private boolean isJetStreamPlacementAllowed(ServerView server) {
        if (server.hasTag(NO_JETSTREAM_TAG)) {
            error.excludedByJetStreamTag = true;
            error.reject(server, "has the tag " + NO_JETSTREAM_TAG);
            return false;
        }
        return true;
    }

    private boolean matchesTags(ServerView server) {
        for (String tag : request.tags()) {
            if (tag.startsWith("!")) {
                if (server.hasTag(stripNegation(tag))) {
                    error.excludedTags.add(stripNegation(tag));
                    error.reject(server, "has the excluded tag " + stripNegation(tag));
                    return false;
                }
            } else if (!server.hasTag(tag)) {
                error.unmatchedTags.add(tag);
                error.reject(server, "lacks the tag " + tag);
                return false;
            }
        }
        return true;
    }

    private boolean hasCapacity(ServerView server) {
        if (request.maxBytes() > 0 && request.maxBytes() > server.available()) {
            error.insufficientStorage = true;
            error.reject(server, "has only " + server.available() + " bytes free");
            return false;
        }
        if (request.maxHaAssets() > 0 && server.haAssets() > request.maxHaAssets()) {
            error.miscellaneousIssue = true;
            error.reject(server, "runs " + server.haAssets() + " Raft nodes, more than max_ha_assets");
            return false;
        }
        return true;
    }

    private boolean tryClaimUniqueTag(ServerView server, String uniqueTag) {
        if (uniqueTag.isEmpty()) {
            return true;
        }
        String tag = firstTagWithPrefix(server, uniqueTag);
        if (tag.isEmpty() || !usedUniqueTags.add(tag)) {
            error.tagNotUnique = true;
            error.reject(
                    server,
                    tag.isEmpty()
                            ? "has no tag starting with " + uniqueTag
                            : "shares the tag " + tag + " with another peer");
            return false;
        }
        return true;
    }

    private boolean hasEnoughCandidates(List<ServerView> candidates, List<ServerView> servers) {
        int neededPeers = request.replicas() - request.existing().size();
        int quorum = request.replicas() / 2 + 1;
        long online = candidates.stream().filter(s -> !s.offline()).count()
                + request.existing().size();
        if (candidates.size() >= neededPeers && online >= quorum) {
            return true;
        }
        if (servers.isEmpty()) {
            error.noJetStreamInCluster = true;
        } else if (candidates.size() >= neededPeers) {
            error.offline = true;
        }
        return false;
    }

    private PlacementResult pickBestCandidates(List<ServerView> candidates) {
        candidates.sort(PeerSelector::compareByFreeSpace);
        if (request.configReplicas() > 1) {
            candidates.sort(PeerSelector::compareByReplicatedStreamCount);
        }
        List<Integer> peers = new ArrayList<>(request.existing());
        for (ServerView server : candidates.subList(0, request.replicas() - peers.size())) {
            peers.add(server.peer());
        }
        return new PlacementResult.Placed(List.copyOf(peers));
    }

    private static String firstTagWithPrefix(ServerView server, String prefix) {
        for (String tag : server.tags()) {
            if (tag.startsWith(prefix)) {
                return tag;
            }
        }
        return "";
    }

    private static String stripNegation(String tag) {
        return tag.startsWith("!") ? tag.substring(1) : tag;
    }
}
