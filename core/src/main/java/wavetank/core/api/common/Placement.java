package wavetank.core.api.common;

import java.util.List;
import java.util.Objects;

/**
 * Placement constraints for a stream or a leader.
 *
 * @param cluster required cluster, or empty
 * @param tags required server tags; a tag prefixed with {@code !} must be absent
 * @param preferred preferred server, or empty; used only for step-downs
 */
public record Placement(String cluster, List<String> tags, String preferred) {
    public static final Placement NONE = new Placement("", List.of(), "");

    public Placement {
        Objects.requireNonNull(cluster, "cluster");
        Objects.requireNonNull(tags, "tags");
        Objects.requireNonNull(preferred, "preferred");
    }

    /** Returns a placement in a cluster, on servers that have all the tags. */
    public static Placement inCluster(String cluster, String... tags) {
        return new Placement(cluster, List.of(tags), "");
    }

    /** Returns a placement in any cluster, on servers that have all the tags. */
    public static Placement tagged(String... tags) {
        return inCluster("", tags);
    }

    public boolean isEmpty() {
        return cluster.isEmpty() && tags.isEmpty() && preferred.isEmpty();
    }
}
