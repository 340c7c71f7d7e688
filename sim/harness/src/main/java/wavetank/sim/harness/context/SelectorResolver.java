package wavetank.sim.harness.context;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.ServerSelector;

/** Resolves selectors such as {@code leader of ORDERS} against the current state of the cluster. */
public final class SelectorResolver {
    private final RunContext context;
    private final SortedMap<String, List<SimServer>> boundNames = new TreeMap<>();
    private List<SimServer> lastTargets = List.of();

    public SelectorResolver(RunContext context) {
        this.context = context;
    }

    /**
     * Records the servers that an action targeted. The selector {@code that server} refers to them until the next call.
     */
    public void recordTargets(List<SimServer> servers) {
        lastTargets = List.copyOf(servers);
    }

    /** Binds {@code $name} to the targets of the last action. */
    public void bindName(String name) {
        boundNames.put(name, lastTargets);
    }

    /**
     * Returns the matching servers, in topology order unless the selector lists them in another order. The list is
     * empty if none match.
     */
    public List<SimServer> resolve(ServerSelector selector) {
        ClusterInspector inspector = context.inspector();
        List<SimServer> all = context.cluster().servers();
        if (selector instanceof ServerSelector.Server server) {
            SimServer found = context.cluster().server(server.name());
            return found == null ? List.of() : List.of(found);
        } else if (selector instanceof ServerSelector.Union union) {
            return union(union.members());
        } else if (selector instanceof ServerSelector.All) {
            return List.copyOf(all);
        } else if (selector instanceof ServerSelector.One) {
            return pickRandom(all, 1);
        } else if (selector instanceof ServerSelector.Minority) {
            return pickRandom(all, 1 + context.nextRandomInt(Math.max(1, (all.size() - 1) / 2)));
        } else if (selector instanceof ServerSelector.Majority) {
            return pickRandom(all, all.size() / 2 + 1);
        } else if (selector instanceof ServerSelector.AnyOf any) {
            return pickRandom(union(any.members()), 1);
        } else if (selector instanceof ServerSelector.LeaderOf leader) {
            return inspector.leader(leader.group()).map(List::of).orElse(List.of());
        } else if (selector instanceof ServerSelector.OneFollowerOf one) {
            return pickRandom(followers(one.group()), 1);
        } else if (selector instanceof ServerSelector.FollowersOf followers) {
            return followers(followers.group());
        } else if (selector instanceof ServerSelector.ReplicasOf replicas) {
            return inspector.peers(replicas.group());
        } else if (selector instanceof ServerSelector.NonReplicasOf others) {
            return without(all, inspector.peers(others.group()));
        } else if (selector instanceof ServerSelector.InCluster cluster) {
            return all.stream()
                    .filter(s -> s.cluster().equals(cluster.cluster()))
                    .toList();
        } else if (selector instanceof ServerSelector.Tagged tagged) {
            return all.stream()
                    .filter(s -> s.spec().tags().contains(tagged.tag()))
                    .toList();
        } else if (selector instanceof ServerSelector.PreviousSelection) {
            return lastTargets;
        } else if (selector instanceof ServerSelector.Labeled name) {
            return boundNames.getOrDefault(name.name(), List.of());
        }
        return without(all, resolve(((ServerSelector.AllBut) selector).excluded()));
    }

    private List<SimServer> followers(GroupRef group) {
        List<SimServer> leader = context.inspector().leader(group).map(List::of).orElse(List.of());
        return without(context.inspector().peers(group), leader);
    }

    private List<SimServer> union(List<ServerSelector> members) {
        List<SimServer> servers = new ArrayList<>();
        for (ServerSelector member : members) {
            for (SimServer server : resolve(member)) {
                if (!servers.contains(server)) {
                    servers.add(server);
                }
            }
        }
        return servers;
    }

    /** Picks {@code count} servers at random, preserving their order. */
    private List<SimServer> pickRandom(List<SimServer> candidates, int count) {
        List<SimServer> remaining = new ArrayList<>(candidates);
        while (remaining.size() > count) {
            remaining.remove(context.nextRandomInt(remaining.size()));
        }
        return remaining;
    }

    private static List<SimServer> without(List<SimServer> all, List<SimServer> excluded) {
        return all.stream().filter(s -> !excluded.contains(s)).toList();
    }
}
