package wavetank.core.api.monitor;

import java.util.List;

/**
 * A filter that selects the servers that respond to a system request. Empty components match every server. Names match
 * as substrings unless {@code exactMatch} is set.
 */
public record EventFilter(
        String name, String cluster, String host, boolean exactMatch, List<String> tags, String domain) {
    public static final EventFilter ALL = new EventFilter("", "", "", false, List.of(), "");
}
