package wavetank.core.server.monitor;

import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.ServerSockets;

/**
 * Computes the subscription counts in monitoring output. The simulator has no internal subscriptions, so the counts
 * that nats-server 2.14.5 would report are derived from the stream and consumer assignments. The constants were
 * measured on a three-server cluster and on a standalone server.
 */
final class SubscriptionCounter {
    /** System account subscriptions that each server advertises to the others. */
    private static final int PER_SERVER = 55;

    /** System account subscriptions that a server does not advertise. */
    private static final int LOCAL_ONLY = 3;

    /** System account subscriptions of a standalone server. */
    private static final int STANDALONE = 59;

    /** A Raft node subscribes to vote requests, append entries and the responses to both. */
    private static final int PER_RAFT_NODE = 4;

    /** The meta leader subscribes to proposals, assignment results and operator requests. */
    static final int PER_META_LEADER = 10;

    /**
     * The leader of a replicated stream or consumer subscribes to forwarded entry proposals, to peer removal proposals,
     * and to catch-up or info requests.
     */
    private static final int PER_GROUP_LEADER = 3;

    /** Subscriptions for the services that each account imports from the system account. */
    private static final int PER_ACCOUNT = 5;

    /** Direct get subscriptions of one replica: by sequence and by subject. */
    private static final int DIRECT_GET_PER_REPLICA = 2;

    private final ServerStatus status;

    SubscriptionCounter(ServerStatus status) {
        this.status = status;
    }

    int total() {
        int sum = forSystemAccount() + count(AccountConfig.GLOBAL_ACCOUNT);
        for (String account : status.accounts().keySet()) {
            boolean alreadyCounted =
                    account.equals(AccountConfig.SYSTEM_ACCOUNT) || account.equals(AccountConfig.GLOBAL_ACCOUNT);
            sum += alreadyCounted ? 0 : count(account);
        }
        for (ServerSockets.Client client : status.sockets().clients()) {
            sum += client.subscriptions().size();
        }
        return sum;
    }

    /**
     * Returns the number of system account subscriptions, including those advertised by the other servers of the
     * cluster.
     */
    int forSystemAccount() {
        if (!status.spec().isClustered()) {
            return STANDALONE + consumerCount();
        }
        int sum = LOCAL_ONLY + forLeaders() + forServer(status.spec().index());
        for (ServerSockets.Peer peer : status.sockets().peers()) {
            sum += isInCluster(peer.index()) ? forServer(peer.index()) : 0;
        }
        return sum;
    }

    private int consumerCount() {
        int consumers = 0;
        for (StreamAssignment stream : status.assignments().streams()) {
            consumers += status.assignments()
                    .consumers(stream.account(), stream.name())
                    .size();
        }
        return consumers;
    }

    private boolean isInCluster(int peer) {
        NodeInfo node = status.node(peer);
        return node != null && node.cluster().equals(status.spec().cluster());
    }

    /** Returns the number of system account subscriptions of one server, excluding those that it has as a leader. */
    int forServer(int peer) {
        MetaState state = status.assignments();
        int sum = PER_SERVER + PER_RAFT_NODE;
        for (StreamAssignment stream : state.streams()) {
            boolean isReplicatedMember =
                    stream.group().isReplicated() && stream.group().isMember(peer);
            sum += isReplicatedMember ? PER_RAFT_NODE + 1 : 0;
            for (ConsumerAssignment consumer : state.consumers(stream.account(), stream.name())) {
                sum += consumer.group().isReplicated() && consumer.group().isMember(peer) ? PER_RAFT_NODE : 0;
            }
        }
        return sum;
    }

    private int forLeaders() {
        MetaState state = status.assignments();
        int sum = PER_META_LEADER;
        for (StreamAssignment stream : state.streams()) {
            sum += forLeader(stream.group());
            for (ConsumerAssignment consumer : state.consumers(stream.account(), stream.name())) {
                sum += forLeader(consumer.group());
            }
        }
        return sum;
    }

    /**
     * Returns the number of additional subscriptions of a group's leader, or 0 if the group is in another cluster. An
     * unreplicated stream or consumer has only one, for info requests.
     */
    private int forLeader(GroupAssignment group) {
        if (!group.cluster().equals(status.spec().cluster())) {
            return 0;
        }
        return group.isReplicated() ? PER_GROUP_LEADER : 1;
    }

    /**
     * Returns the number of an account's internal subscriptions: its imports, and those of its streams and consumers in
     * this cluster.
     */
    int count(String account) {
        MetaState state = status.assignments();
        int sum = PER_ACCOUNT;
        for (StreamAssignment stream : state.streams(account)) {
            if (stream.group().cluster().equals(status.spec().cluster())) {
                StreamConfig config = stream.config();
                int directGetsPerReplica = (config.allowDirect() ? DIRECT_GET_PER_REPLICA : 0)
                        + (config.mirrorDirect() ? DIRECT_GET_PER_REPLICA : 0);
                sum += config.subjects().size()
                        + directGetsPerReplica * stream.group().peers().size();
                for (ConsumerAssignment consumer : state.consumers(account, stream.name())) {
                    sum += count(consumer.config());
                }
            }
        }
        return sum;
    }

    /**
     * Returns the number of a consumer's subscriptions: one for pull requests, one for reset requests, and two each
     * (one per subject format) for acknowledgments and flow control, if enabled.
     */
    private static int count(ConsumerConfig consumer) {
        return 2 + (consumer.ackPolicy() == AckPolicy.NONE ? 0 : 2) + (consumer.flowControl() ? 2 : 0);
    }
}
