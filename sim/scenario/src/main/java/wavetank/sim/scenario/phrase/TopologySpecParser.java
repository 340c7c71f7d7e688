package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.model.text.SyntaxException;
import wavetank.sim.model.topology.Topology;

/** Parser for the value of {@code --topology}, such as {@code C1:5} or {@code c1:3,c2:3}. */
public final class TopologySpecParser {
    /** Maximum number of servers across all clusters. Server sets are stored as 64-bit masks. */
    public static final int MAX_SERVERS = 64;

    private static final Pattern CLUSTER = Pattern.compile("([\\p{L}\\p{N}_.-]+):(\\d{1,4})");

    private TopologySpecParser() {}

    /** Returns an error message if the topology has too many servers. */
    public static Optional<String> checkSize(Topology topology) {
        int serverCount = topology.servers().size();
        return serverCount > MAX_SERVERS
                ? Optional.of("too many servers: " + serverCount + " (the maximum is " + MAX_SERVERS + ")")
                : Optional.empty();
    }

    public static Topology parse(String text) {
        List<Topology.Cluster> clusters = new ArrayList<>();
        Set<String> firstServerNames = new LinkedHashSet<>();
        int offset = 0;
        for (String part : text.split(",", -1)) {
            Matcher matcher = CLUSTER.matcher(part.strip());
            boolean valid = matcher.matches();
            int serverCount = valid ? Integer.parseInt(matcher.group(2)) : 0;
            if (!valid || serverCount < 1) {
                throw new SyntaxException(
                        offset, "invalid topology '" + text + "': expected NAME:SERVERS, such as C1:5 or c1:3,c2:3");
            }
            Topology.Cluster newCluster = Topology.cluster(matcher.group(1), serverCount);
            if (!firstServerNames.add(newCluster.servers().get(0).name())) {
                throw new SyntaxException(
                        offset, "invalid topology '" + text + "': duplicate cluster " + newCluster.name());
            }
            clusters.add(newCluster);
            offset += part.length() + 1;
        }
        return new Topology(clusters);
    }
}
