package wavetank.core.server.monitor;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ApiTime;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.api.monitor.RaftGroups;
import wavetank.core.api.stream.StreamState;
import wavetank.core.raft.RaftMember;
import wavetank.core.raft.RaftView;
import wavetank.core.raft.Role;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.meta.MetaGroup;
import wavetank.core.server.replica.HostedConsumer;
import wavetank.core.server.replica.HostedStream;

/** Handler for RAFTZ: the Raft nodes on this server. The meta group is listed under the system account. */
final class RaftzHandler {
    private final ServerStatus status;

    RaftzHandler(ServerStatus status) {
        this.status = status;
    }

    RaftGroups groups(MonitorOptions.Raftz options) {
        String account = options.account().isEmpty() ? AccountConfig.SYSTEM_ACCOUNT : options.account();
        SortedMap<String, RaftGroups.Group> groups = new TreeMap<>();
        RaftView meta = status.metaNode();
        if (meta != null
                && account.equals(AccountConfig.SYSTEM_ACCOUNT)
                && status.spec().isClustered()) {
            add(groups, options.group(), MetaGroup.NAME, meta);
        }
        for (HostedStream stream : status.streams()) {
            if (stream.assignment().account().equals(account)) {
                add(groups, options.group(), stream.node().memberOrNull());
                for (HostedConsumer consumer : stream.consumers().values()) {
                    add(groups, options.group(), consumer.node().memberOrNull());
                }
            }
        }
        SortedMap<String, SortedMap<String, RaftGroups.Group>> accounts = new TreeMap<>();
        if (!groups.isEmpty()) {
            accounts.put(account, groups);
        }
        return new RaftGroups(accounts);
    }

    private void add(SortedMap<String, RaftGroups.Group> groups, String groupFilter, @Nullable RaftMember member) {
        if (member != null) {
            add(groups, groupFilter, member.group(), member.view());
        }
    }

    private void add(SortedMap<String, RaftGroups.Group> groups, String groupFilter, String name, RaftView view) {
        if (groupFilter.isEmpty() || groupFilter.equals(name)) {
            groups.put(name, group(view));
        }
    }

    /**
     * Builds the RAFTZ entry for one Raft node. Of the node's internal queues, only the apply queue can be non-empty,
     * because the simulator processes the others completely in each step.
     */
    private RaftGroups.Group group(RaftView view) {
        long recoveredIndex = view.hadLeader() ? 0 : view.commit(); // entries recovered from disk count as applied
        return new RaftGroups.Group(
                status.directory().id(view.self()),
                view.role().name(),
                view.clusterSize(),
                view.quorumSize(),
                view.isObserver(),
                view.isPaused(),
                false,
                0,
                view.commit(),
                Math.max(recoveredIndex, view.applied()),
                view.isCatchingUp(),
                id(view.leader()),
                view.isLeader() ? status.wallTimeAt(view.leaderSince()) : null,
                view.hadLeader(),
                view.term(),
                id(view.votedFor()),
                view.lastTerm(),
                view.lastIndex(),
                true,
                AccountConfig.SYSTEM_ACCOUNT,
                0,
                0,
                0,
                (int) Math.max(0, view.commit() - Math.max(recoveredIndex, view.processed())),
                walState(view),
                peers(view));
    }

    private String id(int peer) {
        return peer == RaftView.NO_PEER ? "" : status.directory().id(peer);
    }

    /**
     * Returns the state of the Raft log in the format of a stream state, because NATS stores the log like a stream.
     * Entry timestamps are not simulated, so the node's start time is reported instead.
     */
    private StreamState walState(RaftView view) {
        long entries = view.lastIndex() - view.firstIndex() + 1;
        Instant created = status.wallTimeAt(view.startedAt());
        return new StreamState(
                entries,
                entries == 0 ? 0 : view.logBytes(),
                view.firstIndex(),
                entries == 0 ? ApiTime.ZERO : created,
                view.lastIndex(),
                view.lastIndex() == 0 ? ApiTime.ZERO : created,
                0,
                Collections.emptySortedMap(),
                0,
                List.of(),
                null,
                0);
    }

    private SortedMap<String, RaftGroups.Peer> peers(RaftView view) {
        SortedMap<String, RaftGroups.Peer> peers = new TreeMap<>();
        for (long remaining = view.peers() & ~(1L << view.self()); remaining != 0; remaining &= remaining - 1) {
            int peer = Long.numberOfTrailingZeros(remaining);
            peers.put(status.directory().id(peer), peer(view, peer));
        }
        return peers;
    }

    private RaftGroups.Peer peer(RaftView view, int peer) {
        NodeInfo node = status.node(peer);
        long lastContact = view.lastContact(peer);
        return new RaftGroups.Peer(
                node == null ? "" : node.name(),
                !view.hasPendingChange(peer),
                view.role() == Role.LEADER ? view.replicated(peer) : 0,
                lastContact < 0 ? -1 : (status.now() - lastContact) * NANOS_PER_MICRO);
    }
}
