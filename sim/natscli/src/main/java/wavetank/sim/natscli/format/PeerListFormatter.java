package wavetank.sim.natscli.format;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;

/**
 * Formatter of a Raft group's peers as one table cell, such as {@code n1-c1, n2-c1!, n3-c1*} (natscli
 * {@code renderCluster}).
 */
public final class PeerListFormatter {
    private PeerListFormatter() {}

    /**
     * Formats the peers in sorted order. The leader is marked {@code *}; offline or outdated replicas are marked
     * {@code !}, except in the {@code docs} style. The marks take part in the sorting. Returns an empty string if the
     * cluster is null.
     */
    public static String render(@Nullable ClusterInfo cluster, CliStyle style) {
        if (cluster == null) {
            return "";
        }
        List<String> names = new ArrayList<>();
        if (!cluster.leader().isEmpty()) {
            names.add(cluster.leader());
        }
        for (PeerInfo replica : cluster.replicas()) {
            names.add(replica.name());
        }
        List<String> marked = new ArrayList<>(style.isAscii() ? names : compact(names));
        int firstReplica = marked.size() - cluster.replicas().size();
        if (firstReplica > 0) {
            marked.set(0, marked.get(0) + "*");
        }
        for (int i = 0; i < cluster.replicas().size(); i++) {
            PeerInfo replica = cluster.replicas().get(i);
            if (style != CliStyle.DOCS && (replica.offline() || !replica.current())) {
                marked.set(firstReplica + i, marked.get(firstReplica + i) + "!");
            }
        }
        Collections.sort(marked);
        return String.join(", ", marked);
    }

    /**
     * Strips the dot-separated suffix that all names share, always keeping the first label (natscli
     * {@code CompactStrings}).
     */
    public static List<String> compact(List<String> names) {
        if (names.isEmpty()) {
            return names;
        }
        List<String[]> labels = new ArrayList<>();
        int minLabelCount = Integer.MAX_VALUE;
        for (String name : names) {
            String[] parts = name.split("\\.", -1);
            labels.add(parts);
            minLabelCount = Math.min(minLabelCount, parts.length);
        }
        int sharedLabels = 0;
        while (sharedLabels < minLabelCount - 1 && shareLabelFromEnd(labels, sharedLabels + 1)) {
            sharedLabels++;
        }
        List<String> compacted = new ArrayList<>();
        for (String[] parts : labels) {
            compacted.add(String.join(".", List.of(parts).subList(0, parts.length - sharedLabels)));
        }
        return compacted;
    }

    private static boolean shareLabelFromEnd(List<String[]> labels, int distance) {
        String[] first = labels.get(0);
        String label = first[first.length - distance];
        for (String[] parts : labels) {
            if (!parts[parts.length - distance].equals(label)) {
                return false;
            }
        }
        return true;
    }
}
