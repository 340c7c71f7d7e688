package wavetank.sim.harness.fault;

import java.util.ArrayList;
import java.util.List;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.context.RunContext;
import wavetank.sim.harness.context.SelectorResolver;
import wavetank.sim.model.Action;
import wavetank.sim.model.FaultOptions;
import wavetank.sim.model.LinkSelector;
import wavetank.sim.model.PartitionLayout;
import wavetank.sim.model.ServerSelector;

/** Determines the directed links that a network fault affects. */
final class PartitionResolver {
    /** One direction of the link between two servers. */
    record DirectedLink(SimServer from, SimServer to) {}

    private final RunContext context;
    private final SelectorResolver selectors;

    PartitionResolver(RunContext context, SelectorResolver selectors) {
        this.context = context;
        this.selectors = selectors;
    }

    List<DirectedLink> resolveLinks(Action.Partition partition) {
        if (partition.layout() instanceof PartitionLayout.Named named) {
            return linksForShape(named.shape());
        }
        List<List<SimServer>> groups = new ArrayList<>();
        if (partition.layout() instanceof PartitionLayout.Groups explicit) {
            explicit.groups().forEach(g -> groups.add(selectors.resolve(g)));
        } else if (partition.layout() instanceof PartitionLayout.Separated separated) {
            groups.add(selectors.resolve(separated.servers()));
        }
        groups.add(context.cluster().servers().stream()
                .filter(s -> groups.stream().noneMatch(g -> g.contains(s)))
                .toList());
        return linksBetweenGroups(groups, partition.direction());
    }

    /**
     * Returns the links between each pair of groups. The direction is relative to the group that comes first in the
     * list.
     */
    private static List<DirectedLink> linksBetweenGroups(
            List<List<SimServer>> groups, FaultOptions.Direction direction) {
        List<DirectedLink> result = new ArrayList<>();
        for (int i = 0; i < groups.size(); i++) {
            for (int j = i + 1; j < groups.size(); j++) {
                result.addAll(linksBetween(groups.get(i), groups.get(j), direction));
            }
        }
        return result;
    }

    static List<DirectedLink> linksBetween(List<SimServer> a, List<SimServer> b, FaultOptions.Direction direction) {
        List<DirectedLink> result = new ArrayList<>();
        for (SimServer one : a) {
            for (SimServer other : b) {
                if (direction != FaultOptions.Direction.TO) {
                    result.add(new DirectedLink(one, other));
                }
                if (direction != FaultOptions.Direction.FROM) {
                    result.add(new DirectedLink(other, one));
                }
            }
        }
        return result;
    }

    private List<DirectedLink> linksForShape(FaultOptions.PartitionShape shape) {
        List<SimServer> shuffled = shuffledServers();
        int n = shuffled.size();
        FaultOptions.Direction both = FaultOptions.Direction.BOTH;
        return switch (shape) {
            case ONE -> linksBetween(shuffled.subList(0, 1), shuffled.subList(1, n), both);
            case MAJORITY -> linksBetween(shuffled.subList(0, n / 2 + 1), shuffled.subList(n / 2 + 1, n), both);
            case HALVES -> linksBetween(shuffled.subList(0, n / 2), shuffled.subList(n / 2, n), both);
            case BRIDGE -> linksBetween(shuffled.subList(0, n / 2), shuffled.subList(n / 2 + 1, n), both);
            case MAJORITIES_RING -> linksOutsideRing(shuffled);
        };
    }

    /**
     * Returns the links to cut so that each server reaches only its nearest neighbors on a ring. Every server sees a
     * majority, but no two see the same one.
     */
    private static List<DirectedLink> linksOutsideRing(List<SimServer> servers) {
        int n = servers.size();
        int neighborsPerSide = (n / 2 + 1) / 2;
        List<DirectedLink> result = new ArrayList<>();
        for (int i = 0; i < n; i++) {
            for (int j = 0; j < n; j++) {
                int distance = Math.min(Math.floorMod(i - j, n), Math.floorMod(j - i, n));
                if (distance > neighborsPerSide) {
                    result.add(new DirectedLink(servers.get(i), servers.get(j)));
                }
            }
        }
        return result;
    }

    private List<SimServer> shuffledServers() {
        List<SimServer> remaining = new ArrayList<>(context.cluster().servers());
        List<SimServer> shuffled = new ArrayList<>();
        while (!remaining.isEmpty()) {
            shuffled.add(remaining.remove(context.nextRandomInt(remaining.size())));
        }
        return shuffled;
    }

    /** Returns all links to or from these servers, including the links among them. */
    List<DirectedLink> linksToOrFrom(List<SimServer> servers) {
        List<DirectedLink> result = new ArrayList<>();
        for (SimServer from : context.cluster().servers()) {
            for (SimServer to : context.cluster().servers()) {
                if (from != to && (servers.contains(from) || servers.contains(to))) {
                    result.add(new DirectedLink(from, to));
                }
            }
        }
        return result;
    }

    /** Returns the links that a {@code slow} fault names. */
    List<DirectedLink> resolveLinks(LinkSelector links) {
        if (links instanceof LinkSelector.OfServers ofServers) {
            return linksToOrFrom(selectors.resolve(ofServers.servers()));
        }
        LinkSelector.Single link = (LinkSelector.Single) links;
        List<DirectedLink> result = new ArrayList<>();
        addLinks(result, link.from(), link.to());
        if (link.bidirectional()) {
            addLinks(result, link.to(), link.from());
        }
        return result;
    }

    private void addLinks(List<DirectedLink> result, ServerSelector from, ServerSelector to) {
        for (SimServer a : selectors.resolve(from)) {
            for (SimServer b : selectors.resolve(to)) {
                if (a != b) {
                    result.add(new DirectedLink(a, b));
                }
            }
        }
    }
}
