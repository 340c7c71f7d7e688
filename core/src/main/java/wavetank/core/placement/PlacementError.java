package wavetank.core.placement;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** The reasons why placement failed, accumulated over servers and clusters. Mutable while a selection runs. */
public final class PlacementError {
    boolean offline;
    boolean excludedByJetStreamTag;
    boolean insufficientStorage;
    boolean tagNotUnique;
    boolean miscellaneousIssue;
    boolean noJetStreamInCluster;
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
        excludedByJetStreamTag |= other.excludedByJetStreamTag;
        insufficientStorage |= other.insufficientStorage;
        tagNotUnique |= other.tagNotUnique;
        miscellaneousIssue |= other.miscellaneousIssue;
        noJetStreamInCluster |= other.noJetStreamInCluster;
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
        append(text, excludedByJetStreamTag, ", exclude tag set");
        append(text, insufficientStorage, ", insufficient storage");
        append(text, tagNotUnique, ", server tag not unique");
        append(text, miscellaneousIssue, ", miscellaneous issue");
        append(text, noJetStreamInCluster, ", jetstream not enabled in cluster");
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
