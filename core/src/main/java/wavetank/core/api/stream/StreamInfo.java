package wavetank.core.api.stream;

import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.Page;

/** The stream state reported by {@code STREAM.INFO}. {@code ts} is the wall-clock time of the responding server. */
public record StreamInfo(
        StreamConfig config,
        Instant created,
        StreamState state,
        String domain,
        @Nullable ClusterInfo cluster,
        @Nullable StreamSourceInfo mirror,
        List<StreamSourceInfo> sources,
        List<StreamAlternate> alternates,
        Instant ts) {
    public StreamInfo withClusterAndAlternates(ClusterInfo newCluster, List<StreamAlternate> newAlternates) {
        return new StreamInfo(config, created, state, domain, newCluster, mirror, sources, newAlternates, ts);
    }

    public StreamInfo withConfig(StreamConfig newConfig) {
        return new StreamInfo(newConfig, created, state, domain, cluster, mirror, sources, alternates, ts);
    }

    /** Returns a copy whose per-subject counts are limited to the given page. */
    public StreamInfo withSubjectsPage(Page page) {
        if (page.offset() == 0 && page.total() <= page.limit()) {
            return this;
        }
        SortedMap<String, Long> pageSubjects = new TreeMap<>();
        state.subjects().entrySet().stream()
                .skip(page.offset())
                .limit(page.limit())
                .forEach(subject -> pageSubjects.put(subject.getKey(), subject.getValue()));
        return new StreamInfo(
                config, created, state.withSubjects(pageSubjects), domain, cluster, mirror, sources, alternates, ts);
    }
}
