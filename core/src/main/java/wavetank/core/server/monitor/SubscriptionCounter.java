package wavetank.core.server.monitor;

import wavetank.core.api.consumer.AckPolicy;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.meta.ConsumerAssignment;
import wavetank.core.meta.GroupAssignment;
import wavetank.core.meta.MetaState;
import wavetank.core.meta.StreamAssignment;
import wavetank.core.server.env.NodeInfo;
import wavetank.core.server.env.ServerSockets;
import wavetank.core.server.handler.ApiContext;

/**
 * How many subscriptions a server holds. The simulator routes by what it knows of the assets, without subscriptions, so this counts what nats-server
 * 2.14.5 would have, as seen on three servers and on one alone, with streams and consumers of all kinds.
 */
final class SubscriptionCounter {
    /** Services and events of one server in the system account that the others hear of. */
    private static final int PER_SERVER = 55;

    /** Those that it keeps to itself. */
    private static final int LOCAL_ONLY = 3;

    /** Of a server without a cluster, in the system account. */
    private static final int STANDALONE = 59;

    /** A RAFT node listens to vote requests, append entries and two kinds of answers. */
    private static final int PER_RAFT_NODE = 4;

    /** The leader of the meta group takes proposals and what members report, and answers operators. */
    static final int PER_META_LEADER = 10;

    /** The leader of a stream or consumer with replicas: proposals of two kinds, and for catch-ups or infos. */
    private static final int PER_GROUP_LEADER = 3;

    /** What an account imports from the system account. */
    private static final int PER_ACCOUNT = 5;

    /** Direct gets of one replica, by sequence and by subject. */
    private static final int PER_DIRECT_REPLICA = 2;

    private final ApiContext api;

    SubscriptionCounter(ApiContext api) {
        this.api = api;
    }

    int total() {
        int sum = forSystemAccount() + count(AccountzHandler.GLOBAL_ACCOUNT);
        for (String account : api.accounts.keySet()) {
            boolean isCounted =
                    account.equals(ApiContext.SYSTEM_ACCOUNT) || account.equals(AccountzHandler.GLOBAL_ACCOUNT);
            sum += isCounted ? 0 : count(account);
        }
        for (ServerSockets.Client client : api.runtime.sockets().clients()) {
            sum += client.subscriptions().size();
        }
        return sum;
    }

    /** The system account's: its own and those that the servers of the cluster have told it of. */
    int forSystemAccount() {
        if (!api.spec.isClustered()) {
            return STANDALONE + consumerCount();
        }
        int sum = LOCAL_ONLY + forLeaders() + forServer(api.spec.index());
        for (ServerSockets.Peer peer : api.runtime.sockets().peers()) {
            sum += isInCluster(peer.index()) ? forServer(peer.index()) : 0;
        }
        return sum;
    }

    private int consumerCount() {
        int consumers = 0;
        for (StreamAssignment stream : api.meta.state().streams()) {
            consumers +=
                    api.meta.state().consumers(stream.account(), stream.name()).size();
        }
        return consumers;
    }

    private boolean isInCluster(int peer) {
        NodeInfo node = api.nodes.get(peer);
        return node != null && node.cluster().equals(api.spec.cluster());
    }

    /** What a server listens to as a member of groups, led by others. */
    int forServer(int peer) {
        MetaState state = api.meta.state();
        int sum = PER_SERVER + PER_RAFT_NODE;
        for (StreamAssignment stream : state.streams()) {
            boolean member = stream.group().isReplicated() && stream.group().isMember(peer);
            sum += member ? PER_RAFT_NODE + 1 : 0;
            for (ConsumerAssignment consumer : state.consumers(stream.account(), stream.name())) {
                sum += consumer.group().isReplicated() && consumer.group().isMember(peer) ? PER_RAFT_NODE : 0;
            }
        }
        return sum;
    }

    private int forLeaders() {
        MetaState state = api.meta.state();
        int sum = PER_META_LEADER;
        for (StreamAssignment stream : state.streams()) {
            sum += forLeader(stream.group());
            for (ConsumerAssignment consumer : state.consumers(stream.account(), stream.name())) {
                sum += forLeader(consumer.group());
            }
        }
        return sum;
    }

    /** Without replicas there is only the question for its info. */
    private int forLeader(GroupAssignment group) {
        if (!group.cluster().equals(api.spec.cluster())) {
            return 0;
        }
        return group.isReplicated() ? PER_GROUP_LEADER : 1;
    }

    /** An account's: imports, and what its streams and consumers in this cluster listen to. */
    int count(String account) {
        MetaState state = api.meta.state();
        int sum = PER_ACCOUNT;
        for (StreamAssignment stream : state.streams(account)) {
            if (stream.group().cluster().equals(api.spec.cluster())) {
                StreamConfig config = stream.config();
                int direct = (config.allowDirect() ? PER_DIRECT_REPLICA : 0)
                        + (config.mirrorDirect() ? PER_DIRECT_REPLICA : 0);
                sum += config.subjects().size()
                        + direct * stream.group().peers().size();
                for (ConsumerAssignment consumer : state.consumers(account, stream.name())) {
                    sum += count(consumer.config());
                }
            }
        }
        return sum;
    }

    /** Requests for the next message and for a reset; acknowledgments and answers to flow control by both kinds of subject. */
    private static int count(ConsumerConfig consumer) {
        return 2 + (consumer.ackPolicy() == AckPolicy.NONE ? 0 : 2) + (consumer.flowControl() ? 2 : 0);
    }
}
