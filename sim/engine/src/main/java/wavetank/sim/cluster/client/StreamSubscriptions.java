package wavetank.sim.cluster.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import wavetank.core.api.subject.SubjectTree;

/**
 * The subjects to which stream leaders have subscribed, in the whole cluster.
 *
 * <p>Unlike client interest, a change is visible on all servers at once. Callers must still check that a leader is
 * reachable.
 */
final class StreamSubscriptions {
    private record LeaderInterest(int server, String account, String subject) {}

    private final SortedMap<String, SubjectTree<LeaderInterest>> accounts = new TreeMap<>();

    /** Number of streams that hold each subscription. It can briefly be two while one stream replaces another. */
    private final Map<LeaderInterest, Integer> counts = new LinkedHashMap<>();

    void subscribe(int server, String account, String subject) {
        LeaderInterest interest = new LeaderInterest(server, account, subject);
        if (counts.merge(interest, 1, Integer::sum) == 1) {
            tree(account).add(subject, interest);
        }
    }

    void unsubscribe(int server, String account, String subject) {
        LeaderInterest interest = new LeaderInterest(server, account, subject);
        assert counts.containsKey(interest) : interest;
        if (counts.merge(interest, -1, Integer::sum) == 0) {
            remove(interest);
        }
    }

    /** Removes all subscriptions of a server whose process has ended. */
    void removeServer(int server) {
        counts.keySet().stream()
                .filter(interest -> interest.server() == server)
                .toList()
                .forEach(this::remove);
    }

    private void remove(LeaderInterest interest) {
        counts.remove(interest);
        tree(interest.account()).remove(interest.subject(), interest);
    }

    /** Returns the bit set of servers with a subscription that matches the subject. */
    long matchingServers(String account, String subject) {
        long[] servers = {0};
        tree(account).match(subject, interest -> servers[0] |= 1L << interest.server());
        return servers[0];
    }

    /** Returns the bit set of servers with a subscription to exactly this subject. */
    long exactlyMatchingServers(String account, String subject) {
        long[] servers = {0};
        tree(account).match(subject, interest -> {
            if (interest.subject().equals(subject)) {
                servers[0] |= 1L << interest.server();
            }
        });
        return servers[0];
    }

    private SubjectTree<LeaderInterest> tree(String account) {
        return accounts.computeIfAbsent(account, name -> new SubjectTree<>());
    }
}
