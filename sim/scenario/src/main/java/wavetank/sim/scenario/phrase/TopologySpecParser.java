package wavetank.sim.scenario.phrase;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import wavetank.sim.scenario.text.SyntaxException;
import wavetank.sim.scenario.topology.Topology;

/** Reads the short form of the command line: {@code C1:5}, {@code c1:3,c2:3}. */
public final class TopologySpecParser {
    /** In all clusters together: sets of servers are bits of one number. */
    public static final int MAX_SERVERS = 64;

    private static final Pattern CLUSTER = Pattern.compile("([\\p{L}\\p{N}_.-]+):(\\d{1,4})");

    private TopologySpecParser() {}

    /** What is wrong with it if it has more servers than can be simulated. */
    public static Optional<String> checkSize(Topology topology) {
        int servers = topology.servers().size();
        return servers > MAX_SERVERS
                ? Optional.of(servers + " servers are too many: at most " + MAX_SERVERS)
                : Optional.empty();
    }

    public static Topology parse(String text) {
        List<Topology.Cluster> clusters = new ArrayList<>();
        Set<String> names = new LinkedHashSet<>();
        int offset = 0;
        for (String part : text.split(",", -1)) {
            Matcher cluster = CLUSTER.matcher(part.strip());
            boolean valid = cluster.matches();
            int servers = valid ? Integer.parseInt(cluster.group(2)) : 0;
            if (!valid || servers < 1) {
                throw new SyntaxException(
                        offset, "bad topology '" + text + "' (NAME:SERVERS, such as C1:5 or c1:3,c2:3)");
            }
            Topology.Cluster created = Topology.cluster(cluster.group(1), servers);
            if (!names.add(created.servers().get(0).name())) {
                throw new SyntaxException(offset, "bad topology '" + text + "' (cluster " + created.name() + " twice)");
            }
            clusters.add(created);
            offset += part.length() + 1;
        }
        return new Topology(clusters);
    }
}
