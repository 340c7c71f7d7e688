package wavetank.sim.natscli.common;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import wavetank.core.api.common.ClusterInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.common.Placement;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/**
 * Requests leader step-downs until all servers of a cluster lead about the same number of entities (streams or
 * consumers), like the jsm.go balancer.
 *
 * <p>The real CLI picks the next entity and its new leader at random. This class takes entities in the order of
 * {@link CliSession#inTieBreakOrder} (alphabetical by default) and transfers leadership to the replica whose server
 * leads the fewest entities. An entity without a leader is not balanced, but the servers that host its replicas are
 * still counted.
 */
public final class LeaderBalancer {
    private static final int ROUNDS = 5;
    private static final int MAX_CONSECUTIVE_FAILURES = 1;

    /** A replicated stream or consumer, which the CLI's log lines call an entity. */
    public record Entity(String name, ClusterInfo cluster) {}

    /** Sends the step-down request for one entity. */
    @FunctionalInterface
    public interface StepDown {
        void request(String name, Placement placement) throws CommandException;
    }

    private static final class Server {
        final String name;
        final List<Entity> ledEntities = new ArrayList<>();

        /**
         * Number of entities that the server leads above (positive) or below (negative) the fair share. The log lines
         * call it the offset.
         */
        int leaderSurplus;

        Server(String name) {
            this.name = name;
        }
    }

    private final CliSession session;
    private final String entityType;
    private final StepDown stepDown;
    private int consecutiveFailures;

    /**
     * Creates a balancer.
     *
     * @param entityType entity type used in log lines, for example {@code stream}
     */
    public LeaderBalancer(CliSession session, String entityType, StepDown stepDown) {
        this.session = session;
        this.entityType = entityType;
        this.stepDown = stepDown;
    }

    /** Balances every cluster and returns the number of leaders that stepped down. */
    public int balance(List<Entity> entities) throws CommandException {
        SortedMap<String, List<Entity>> clusters = new TreeMap<>();
        for (Entity entity : entities) {
            if (entity.cluster().leader().isEmpty()) {
                session.log("Found entity without leader " + entity.name());
            }
            clusters.computeIfAbsent(entity.cluster().name(), name -> new ArrayList<>())
                    .add(entity);
        }
        int moved = 0;
        for (var cluster : clusters.entrySet()) {
            moved += balance(cluster.getKey(), cluster.getValue());
        }
        return moved;
    }

    private int balance(String cluster, List<Entity> entities) throws CommandException {
        List<Server> servers = serversOf(entities);
        int leaderCount =
                servers.stream().mapToInt(server -> server.ledEntities.size()).sum();
        int fairShare = leaderCount == 0 ? 0 : fairShare(leaderCount, servers.size());
        session.log("Found cluster " + cluster + " with a balanced distribution of " + fairShare);
        session.log("Cluster " + cluster + " has " + servers.size() + " available peers");
        for (Server server : servers) {
            server.leaderSurplus = server.ledEntities.size() - fairShare;
            session.log("Nats server '" + server.name + "' is the lead of " + server.ledEntities.size()
                    + " entities with a offset of " + server.leaderSurplus);
        }
        session.log("");
        int moved = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (Server server : servers) {
                moved += server.leaderSurplus > 0 ? moveLeadersFrom(server, servers, cluster) : 0;
            }
        }
        return moved;
    }

    /** Returns all servers that host one of the entities, in the order in which they are balanced. */
    private List<Server> serversOf(List<Entity> entities) {
        NavigableSet<String> names = new TreeSet<>();
        for (Entity entity : entities) {
            names.add(entity.cluster().leader());
            entity.cluster().replicas().stream().map(PeerInfo::name).forEach(names::add);
        }
        names.remove("");
        List<Server> servers = new ArrayList<>();
        for (String name : session.inTieBreakOrder(List.copyOf(names))) {
            Server server = new Server(name);
            List<String> ledNames = entities.stream()
                    .filter(e -> e.cluster().leader().equals(name))
                    .map(Entity::name)
                    .sorted()
                    .toList();
            session.inTieBreakOrder(ledNames)
                    .forEach(entityName -> server.ledEntities.add(findByName(entities, entityName)));
            servers.add(server);
        }
        return servers;
    }

    private static Entity findByName(List<Entity> entities, String name) {
        return entities.stream().filter(e -> e.name().equals(name)).findFirst().orElseThrow();
    }

    /**
     * Returns the target number of leaders per server: the mean if it is an integer, otherwise
     * {@code ceil(mean + 0.5)}.
     */
    private static int fairShare(int entities, int servers) {
        return entities % servers == 0 ? entities / servers : (int) Math.ceil((double) entities / servers + 0.5);
    }

    /**
     * Transfers leadership away from the server until it leads no more than its fair share, and returns the number of
     * transfers. Stops at the first entity that has no eligible target; the server's surplus is decremented for that
     * entity too.
     */
    private int moveLeadersFrom(Server server, List<Server> servers, String cluster) throws CommandException {
        session.log("Rebalancing server '" + server.name + "' with offset of " + server.leaderSurplus);
        int moved = 0;
        while (server.leaderSurplus > 0 && !server.ledEntities.isEmpty()) {
            Entity entity = server.ledEntities.remove(0);
            session.log("Moving " + entity.name() + " to available server in cluster " + cluster);
            List<Server> targets = eligibleTargets(entity, servers);
            if (targets.isEmpty()) {
                server.leaderSurplus--;
                break;
            }
            if (move(entity, server, targets.get(0), cluster)) {
                server.leaderSurplus--;
                targets.get(0).leaderSurplus++;
                moved++;
            }
        }
        return moved;
    }

    /**
     * Returns the servers that host a replica of the entity and lead less than their fair share, least loaded first.
     */
    private static List<Server> eligibleTargets(Entity entity, List<Server> servers) {
        List<String> peers =
                entity.cluster().replicas().stream().map(PeerInfo::name).toList();
        return servers.stream()
                .filter(s -> s.leaderSurplus < 0 && peers.contains(s.name))
                .sorted(Comparator.comparingInt(s -> s.leaderSurplus))
                .toList();
    }

    private boolean move(Entity entity, Server from, Server to, String cluster) throws CommandException {
        session.log("Requesting leader '" + from.name + "' step down for " + entityType + " '" + entity.name()
                + "'. New preferred leader is " + to.name + ".");
        try {
            stepDown.request(entity.name(), new Placement(cluster, List.of(), to.name));
        } catch (CommandException e) {
            session.log("Unable to step down leader for " + entity.name() + " - " + e.message());
            if (++consecutiveFailures > MAX_CONSECUTIVE_FAILURES) {
                throw e;
            }
            return false;
        }
        session.log("Successful step down for " + entityType + " '" + entity.name() + "'");
        consecutiveFailures = 0;
        return true;
    }
}
