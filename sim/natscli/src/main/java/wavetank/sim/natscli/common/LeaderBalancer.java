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
 * Steps leaders down until each server of a cluster leads about as many assets as the others (jsm.go balancer). What the real tool
 * leaves to chance, which asset to move next and to whom, is settled by names here: assets by alphabet, to the server that leads the
 * fewest. An asset that nobody leads counts for its replicas alone.
 */
public final class LeaderBalancer {
    private static final int ROUNDS = 5;
    private static final int MAX_CONSECUTIVE_FAILURES = 1;

    /** What has a leader: a stream or a consumer. */
    public record Entity(String name, ClusterInfo cluster) {}

    /** How an entity's leader is asked to step down. */
    @FunctionalInterface
    public interface StepDown {
        void request(String name, Placement placement) throws CommandException;
    }

    private static final class Server {
        final String name;
        final List<Entity> ledEntities = new ArrayList<>();
        int offset;

        Server(String name) {
            this.name = name;
        }
    }

    private final CliSession session;
    private final String kind;
    private final StepDown stepDown;
    private int failures;

    /** @param kind what the entities are called, for example {@code stream} */
    public LeaderBalancer(CliSession session, String kind, StepDown stepDown) {
        this.session = session;
        this.kind = kind;
        this.stepDown = stepDown;
    }

    /** Gives the number of leaders that stepped down. */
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
        int led = servers.stream().mapToInt(server -> server.ledEntities.size()).sum();
        int fairShare = led == 0 ? 0 : fairShare(led, servers.size());
        session.log("Found cluster " + cluster + " with a balanced distribution of " + fairShare);
        session.log("Cluster " + cluster + " has " + servers.size() + " available peers");
        for (Server server : servers) {
            server.offset = server.ledEntities.size() - fairShare;
            session.log("Nats server '" + server.name + "' is the lead of " + server.ledEntities.size()
                    + " entities with a offset of " + server.offset);
        }
        session.log("");
        int moved = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (Server server : servers) {
                moved += server.offset > 0 ? moveLeadersFrom(server, servers, cluster) : 0;
            }
        }
        return moved;
    }

    /** All that lead or follow, in the order of their visits. */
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
            List<String> led = entities.stream()
                    .filter(e -> e.cluster().leader().equals(name))
                    .map(Entity::name)
                    .sorted()
                    .toList();
            session.inTieBreakOrder(led).forEach(asset -> server.ledEntities.add(findByName(entities, asset)));
            servers.add(server);
        }
        return servers;
    }

    private static Entity findByName(List<Entity> entities, String name) {
        return entities.stream().filter(e -> e.name().equals(name)).findFirst().orElseThrow();
    }

    /** What each server should lead: the mean, or where that is none the next whole number from half of one above it. */
    private static int fairShare(int entities, int servers) {
        return entities % servers == 0 ? entities / servers : (int) Math.ceil((double) entities / servers + 0.5);
    }

    /**
     * Moves leaders away until the server has its share. Each try counts as a move; after one without a server to move to, the
     * others have their turn.
     */
    private int moveLeadersFrom(Server server, List<Server> servers, String cluster) throws CommandException {
        session.log("Rebalancing server '" + server.name + "' with offset of " + server.offset);
        int moved = 0;
        while (server.offset > 0 && !server.ledEntities.isEmpty()) {
            Entity entity = server.ledEntities.remove(0);
            session.log("Moving " + entity.name() + " to available server in cluster " + cluster);
            List<Server> targets = eligibleTargets(entity, servers);
            if (targets.isEmpty()) {
                server.offset--;
                break;
            }
            if (move(entity, server, targets.get(0), cluster)) {
                server.offset--;
                targets.get(0).offset++;
                moved++;
            }
        }
        return moved;
    }

    /** Who could lead one more: the entity's own peers with less than their share, those with the least first. */
    private static List<Server> eligibleTargets(Entity entity, List<Server> servers) {
        List<String> peers =
                entity.cluster().replicas().stream().map(PeerInfo::name).toList();
        return servers.stream()
                .filter(s -> s.offset < 0 && peers.contains(s.name))
                .sorted(Comparator.comparingInt(s -> s.offset))
                .toList();
    }

    private boolean move(Entity entity, Server from, Server to, String cluster) throws CommandException {
        session.log("Requesting leader '" + from.name + "' step down for " + kind + " '" + entity.name()
                + "'. New preferred leader is " + to.name + ".");
        try {
            stepDown.request(entity.name(), new Placement(cluster, List.of(), to.name));
        } catch (CommandException e) {
            session.log("Unable to step down leader for " + entity.name() + " - " + e.message());
            if (++failures > MAX_CONSECUTIVE_FAILURES) {
                throw e;
            }
            return false;
        }
        session.log("Successful step down for " + kind + " '" + entity.name() + "'");
        failures = 0;
        return true;
    }
}
