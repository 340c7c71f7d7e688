package wavetank.sim.cluster.client;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.Outbox;
import wavetank.core.api.subject.SubjectTree;
import wavetank.core.kernel.RandomSource;
import wavetank.core.kernel.RandomStream;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.transport.ServerTransport;

/**
 * One server's subscription interest: the subscriptions of its own clients and the interest announced by other servers
 * (NATS {@code sublist.go}, {@code route.go} {@code RS+}).
 *
 * <p>Interest travels over the routes, so a partitioned server does not learn of changes.
 */
public final class InterestTable {
    /**
     * Interest as announced to other servers. Local subscriptions with the same account, subject and queue group share
     * one announcement.
     */
    private record Interest(String account, String subject, String queue) {}

    /** Another server's interest, valid for the connection on which it was announced. */
    private record RemoteInterest(int server, int connection, Interest interest) {}

    /** An entry in the subject tree: either a local subscription or remote interest. */
    private record Subscriber(@Nullable ClientSubscription local, @Nullable RemoteInterest remote) {
        String queue() {
            if (local != null) {
                return local.queue();
            }
            return remote == null ? "" : remote.interest().queue();
        }

        String subject() {
            if (local != null) {
                return local.subject();
            }
            return remote == null ? "" : remote.interest().subject();
        }
    }

    /** The tables of all servers, by index. */
    private final List<InterestTable> tables;

    private final ServerTransport servers;
    private final RandomSource random;
    private final int self;
    private final SortedMap<String, SubjectTree<Subscriber>> accounts = new TreeMap<>();

    /** Number of local subscriptions for each interest. */
    private final Map<Interest, Integer> localCounts = new LinkedHashMap<>();

    private final Map<ClientSubscription, Subscriber> localSubscribers = new LinkedHashMap<>();
    private final Map<RemoteInterest, Subscriber> remoteSubscribers = new LinkedHashMap<>();

    /** The callbacks registered with {@link #watch}, keyed by the interest that they watch. */
    private final Map<Outbox.Interest, List<Runnable>> watchers = new LinkedHashMap<>();

    private long randomDrawCount;

    InterestTable(int self, List<InterestTable> tables, ServerTransport servers, RandomSource random) {
        this.tables = tables;
        this.servers = servers;
        this.random = random;
        this.self = self;
    }

    private SubjectTree<Subscriber> tree(String account) {
        return accounts.computeIfAbsent(account, name -> new SubjectTree<>());
    }

    // ---- local interest

    void subscribe(ClientSubscription subscription) {
        Interest interest = interestOf(subscription);
        Subscriber subscriber = new Subscriber(subscription, null);
        localSubscribers.put(subscription, subscriber);
        tree(interest.account()).add(interest.subject(), subscriber);
        if (localCounts.merge(interest, 1, Integer::sum) == 1) {
            propagate(interest, true);
        }
        notifyWatchers(interest);
    }

    void unsubscribe(ClientSubscription subscription) {
        Subscriber subscriber = localSubscribers.remove(subscription);
        if (subscriber == null) {
            return;
        }
        Interest interest = interestOf(subscription);
        tree(interest.account()).remove(interest.subject(), subscriber);
        if (localCounts.merge(interest, -1, Integer::sum) == 0) {
            localCounts.remove(interest);
            propagate(interest, false);
        }
        notifyWatchers(interest);
    }

    private static Interest interestOf(ClientSubscription subscription) {
        return new Interest(subscription.client().identity().account(), subscription.subject(), subscription.queue());
    }

    private void propagate(Interest interest, boolean subscribed) {
        for (Host other : servers.hosts()) {
            if (other.index() != self) {
                propagate(other.index(), interest, subscribed);
            }
        }
    }

    private void propagate(int other, Interest interest, boolean subscribed) {
        RemoteInterest remote = new RemoteInterest(self, servers.connectionNumber(self, other), interest);
        servers.sendInterestUpdate(self, other, () -> tables.get(other).onRemoteInterest(remote, subscribed));
    }

    // ---- remote interest

    /**
     * Handles a new route to server {@code other}: discards the interest that it announced earlier and sends it all
     * local interest.
     */
    public void onRouteConnected(int other) {
        for (RemoteInterest remote : List.copyOf(remoteSubscribers.keySet())) {
            if (remote.server() == other) {
                onRemoteInterest(remote, false);
            }
        }
        localCounts.keySet().forEach(interest -> propagate(other, interest, true));
        onRouteChange();
    }

    private void onRemoteInterest(RemoteInterest remote, boolean subscribed) {
        SubjectTree<Subscriber> tree = tree(remote.interest().account());
        String subject = remote.interest().subject();
        if (subscribed) {
            Subscriber subscriber = new Subscriber(null, remote);
            if (remoteSubscribers.putIfAbsent(remote, subscriber) == null) {
                tree.add(subject, subscriber);
            }
        } else {
            Subscriber subscriber = remoteSubscribers.remove(remote);
            if (subscriber != null) {
                tree.remove(subject, subscriber);
            }
        }
        notifyWatchers(remote.interest());
    }

    // ---- interest notifications

    private void notifyWatchers(Interest interest) {
        if (!watchers.isEmpty()) {
            notifyWatchers(new Outbox.Interest(interest.account(), interest.subject(), interest.queue()));
        }
    }

    /** Notifies the watchers of this interest that it may have changed. */
    void notifyWatchers(Outbox.Interest interest) {
        watchers.getOrDefault(interest, List.of()).forEach(Runnable::run);
    }

    boolean isWatched(Outbox.Interest interest) {
        return watchers.containsKey(interest);
    }

    /** Notifies all watchers, because a route went up or down and remote interest changed with it. */
    public void onRouteChange() {
        watchers.values().forEach(callbacks -> callbacks.forEach(Runnable::run));
    }

    /** Runs the callback whenever this exact interest may have appeared or disappeared. */
    public void watch(Outbox.Interest interest, Runnable callback) {
        watchers.computeIfAbsent(interest, key -> new ArrayList<>()).add(callback);
    }

    public void unwatch(Outbox.Interest interest, Runnable callback) {
        List<Runnable> callbacks = watchers.get(interest);
        if (callbacks != null && callbacks.remove(callback) && callbacks.isEmpty()) {
            watchers.remove(interest);
        }
    }

    /** Returns whether a subscription has exactly this subject and queue group (NATS {@code registerNotification}). */
    boolean hasExactInterest(Outbox.Interest interest) {
        boolean[] found = {false};
        tree(interest.account())
                .match(
                        interest.subject(),
                        subscriber -> found[0] |= subscriber.subject().equals(interest.subject())
                                && subscriber.queue().equals(interest.queue())
                                && isReachable(subscriber));
        return found[0];
    }

    /** Discards all state after the process has ended. */
    void clear() {
        watchers.clear();
        accounts.clear();
        localCounts.clear();
        localSubscribers.clear();
        remoteSubscribers.clear();
    }

    // ---- routing

    /** Returns whether no client on any server is known to subscribe to anything. */
    boolean isEmpty() {
        return localSubscribers.isEmpty() && remoteSubscribers.isEmpty();
    }

    /** Returns whether a message on the subject would reach a subscriber. */
    boolean hasInterest(String account, String subject) {
        if (isEmpty()) {
            return false;
        }
        boolean[] found = {false};
        tree(account).match(subject, subscriber -> found[0] |= isReachable(subscriber));
        return found[0];
    }

    private boolean isReachable(Subscriber subscriber) {
        RemoteInterest remote = subscriber.remote();
        return remote == null || servers.isConnectionOpen(self, remote.server(), remote.connection());
    }

    /**
     * Routes a message that originates at this server.
     *
     * @param from the sending client, or null if the server itself publishes
     * @return whether the message has a recipient
     */
    boolean publish(@Nullable SimClient from, String account, RoutedMessage message) {
        if (servers.isCrashing(self)) {
            return true;
        }
        RemoteTargets targets = new RemoteTargets();
        boolean found = false;
        for (Subscriber subscriber : selectSubscribers(from, account, message.target())) {
            found |= deliverOrCollect(subscriber, from, message, targets);
        }
        for (long remaining = targets.servers; remaining != 0; remaining &= remaining - 1) {
            int server = Long.numberOfTrailingZeros(remaining);
            List<String> queues = targets.queues.getOrDefault(server, List.of());
            servers.send(
                    self, server, message.size(), () -> tables.get(server).onRoutedMessage(account, message, queues));
        }
        return found;
    }

    /** Returns all matching subscribers that are not in a queue group, and one member of each matching queue group. */
    private List<Subscriber> selectSubscribers(@Nullable SimClient from, String account, String subject) {
        Matches matches = new Matches();
        tree(account).match(subject, subscriber -> {
            if (isReachable(subscriber)) {
                matches.add(subscriber);
            }
        });
        for (List<Subscriber> group : matches.queueGroups.values()) {
            Subscriber selected = pickQueueMember(group, from);
            if (selected != null) {
                matches.selected.add(selected);
            }
        }
        return matches.selected;
    }

    /**
     * The recipients of a message.
     *
     * @param local local subscriptions, including the sender's own
     * @param remote the selected queue groups, by remote server
     */
    record Recipients(List<ClientSubscription> local, SortedMap<Integer, List<String>> remote) {}

    /** Returns the recipients that {@link #publish} would select. */
    Recipients recipients(@Nullable SimClient from, String account, String subject) {
        Recipients recipients = new Recipients(new ArrayList<>(), new TreeMap<>());
        for (Subscriber subscriber : selectSubscribers(from, account, subject)) {
            ClientSubscription local = subscriber.local();
            RemoteInterest remote = subscriber.remote();
            if (local != null) {
                recipients.local().add(local);
            } else if (remote != null) {
                recipients
                        .remote()
                        .computeIfAbsent(remote.server(), server -> new ArrayList<>())
                        .add(remote.interest().queue());
            }
        }
        return recipients;
    }

    /** The subscribers that match a subject. */
    private static final class Matches {
        final List<Subscriber> selected = new ArrayList<>(2);

        /** Queue group members by subject and queue name. One member of each group gets the message. */
        Map<String, List<Subscriber>> queueGroups = Map.of();

        void add(Subscriber subscriber) {
            if (subscriber.queue().isEmpty()) {
                selected.add(subscriber);
                return;
            }
            if (queueGroups.isEmpty()) {
                queueGroups = new LinkedHashMap<>();
            }
            queueGroups
                    .computeIfAbsent(subscriber.subject() + " " + subscriber.queue(), key -> new ArrayList<>())
                    .add(subscriber);
        }
    }

    /** The bit set of remote servers that get a message, and the queue groups selected on each. */
    private static final class RemoteTargets {
        long servers;
        Map<Integer, List<String>> queues = Map.of();

        void add(RemoteInterest remote) {
            servers |= 1L << remote.server();
            String queue = remote.interest().queue();
            if (!queue.isEmpty()) {
                if (queues.isEmpty()) {
                    queues = new TreeMap<>();
                }
                queues.computeIfAbsent(remote.server(), key -> new ArrayList<>())
                        .add(queue);
            }
        }
    }

    /**
     * Delivers to a local subscriber or records a remote one. Returns false if the subscriber is the sender and has
     * echo disabled.
     */
    private static boolean deliverOrCollect(
            Subscriber subscriber, @Nullable SimClient from, RoutedMessage message, RemoteTargets targets) {
        ClientSubscription local = subscriber.local();
        RemoteInterest remote = subscriber.remote();
        if (remote != null) {
            targets.add(remote);
            return true;
        }
        if (local == null || isSuppressedEcho(local, from)) {
            return false;
        }
        local.client().deliver(local, message);
        return true;
    }

    static boolean isSuppressedEcho(ClientSubscription local, @Nullable SimClient from) {
        return local.client().identity() == from && !local.client().isEchoEnabled();
    }

    /**
     * Picks the first member in this cluster, starting at a random position; otherwise the first member in another
     * cluster (NATS {@code processMsgResults}).
     */
    private @Nullable Subscriber pickQueueMember(List<Subscriber> group, @Nullable SimClient from) {
        int start = group.size() == 1
                ? 0
                : (int) random.below(group.size(), RandomStream.QUEUE, self, randomDrawCount++, 0);
        Subscriber otherClusterMember = null;
        for (int i = 0; i < group.size(); i++) {
            Subscriber member = group.get((start + i) % group.size());
            ClientSubscription local = member.local();
            RemoteInterest remote = member.remote();
            if (local != null && !isSuppressedEcho(local, from) || remote != null && isInSameCluster(remote)) {
                return member;
            }
            if (remote != null && otherClusterMember == null) {
                otherClusterMember = member;
            }
        }
        return otherClusterMember;
    }

    private boolean isInSameCluster(RemoteInterest remote) {
        return servers.host(remote.server()).cluster().equals(servers.host(self).cluster());
    }

    /** Delivers a message received from another server. */
    private void onRoutedMessage(String account, RoutedMessage message, List<String> queues) {
        for (Subscriber subscriber : selectLocalSubscribers(account, message.target(), queues)) {
            ClientSubscription local = subscriber.local();
            if (local != null) {
                local.client().deliver(local, message);
            }
        }
    }

    /** Returns the local recipients of a message received from another server. */
    List<ClientSubscription> localRecipients(String account, String subject, List<String> queues) {
        List<ClientSubscription> recipients = new ArrayList<>();
        for (Subscriber subscriber : selectLocalSubscribers(account, subject, queues)) {
            ClientSubscription local = subscriber.local();
            if (local != null) {
                recipients.add(local);
            }
        }
        return recipients;
    }

    /**
     * Returns all matching local subscribers that are not in a queue group, and one local member of each queue group in
     * {@code queues}.
     */
    private List<Subscriber> selectLocalSubscribers(String account, String subject, List<String> queues) {
        Matches matches = new Matches();
        tree(account).match(subject, subscriber -> {
            if (subscriber.local() != null) {
                matches.add(subscriber);
            }
        });
        for (List<Subscriber> group : matches.queueGroups.values()) {
            Subscriber selected = queues.contains(group.get(0).queue()) ? pickQueueMember(group, null) : null;
            if (selected != null) {
                matches.selected.add(selected);
            }
        }
        return matches.selected;
    }
}
