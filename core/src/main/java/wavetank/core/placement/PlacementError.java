package wavetank.core.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The reasons why placement failed, accumulated over servers and clusters. Mutable while a selection runs. */
public final class PlacementError {
    boolean offline;
    boolean hasNoJetStreamTag;
    boolean noStorage;
    boolean tagNotUnique;
    boolean misc;
    boolean noJsCluster;
    final SortedSet<String> unmatchedTags = new TreeSet<>();
    final SortedSet<String> excludedTags = new TreeSet<>();

    /** A rejected peer and the reason. */
    public record Rejection(int peer, String reason) {}

    private final List<Rejection> rejections = new ArrayList<>();

    void reject(ServerView server, String reason) {
        rejections.add(new Rejection(server.peer(), reason));
    }

    /** Returns the rejected peers in the order in which they were considered. */
    public List<Rejection> rejections() {
        return List.copyOf(rejections);
    }

    /** Merges in the reasons from another cluster. */
    public void add(PlacementError other) {
        offline |= other.offline;
        hasNoJetStreamTag |= other.hasNoJetStreamTag;
        noStorage |= other.noStorage;
        tagNotUnique |= other.tagNotUnique;
        misc |= other.misc;
        noJsCluster |= other.noJsCluster;
        unmatchedTags.addAll(other.unmatchedTags);
        excludedTags.addAll(other.excludedTags);
        rejections.addAll(other.rejections);
    }

    /**
     * Returns the description for the "no suitable peers" API error (10005). Tags are sorted, whereas nats-server lists
     * them in random order.
     */
    public String description() {
        StringBuilder text = new StringBuilder("no suitable peers for placement");
        append(text, offline, ", peer offline");
        append(text, hasNoJetStreamTag, ", exclude tag set");
        append(text, noStorage, ", insufficient storage");
        append(text, tagNotUnique, ", server tag not unique");
        append(text, misc, ", miscellaneous issue");
        append(text, noJsCluster, ", jetstream not enabled in cluster");
        append(text, !unmatchedTags.isEmpty(), ", tags not matched ['" + String.join("', '", unmatchedTags) + "']");
        append(text, !excludedTags.isEmpty(), ", tags excluded ['" + String.join("', '", excludedTags) + "']");
        return text.toString();
    }

    private static void append(StringBuilder text, boolean condition, String reason) {
        if (condition) {
            text.append(reason);
        }
    }
}
