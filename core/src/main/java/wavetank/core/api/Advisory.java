package wavetank.core.api;

import java.time.Instant;
import java.util.List;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.stream.StreamState;

/**
 * A JetStream advisory or system event that a server publishes without a request.
 *
 * <p>Some advisories are published both to the affected account and to the system account. Their {@code account}
 * component is set only in the system account's copy and is empty otherwise. Replica lists include the publishing
 * server.
 */
public sealed interface Advisory {
    /** Returns the subject on which this advisory is published. */
    String subject();

    /**
     * Returns the schema name, such as {@code io.nats.jetstream.advisory.v1.stream_action}, or an empty string if the
     * body has none.
     */
    String type();

    /**
     * An advisory with the id and timestamp under which it is published.
     *
     * @param id 22 alphanumeric characters
     */
    record Event(String id, Instant time, Advisory advisory) {}

    /** Election of a meta leader. {@code leader} is a peer id, not a server name. */
    record DomainLeaderElected(String leader, List<PeerInfo> replicas, String cluster, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "domain_leader_elected";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "DOMAIN.LEADER_ELECTED";
        }
    }

    /** Election of a stream leader. {@code leader} is a server name. */
    record StreamLeaderElected(String account, String stream, String leader, List<PeerInfo> replicas, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "stream_leader_elected";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "STREAM.LEADER_ELECTED." + stream;
        }
    }

    /**
     * Reports that the server abandoned an atomic publish batch. {@code reason} is {@code incomplete}, {@code large} or
     * {@code timeout}.
     */
    record BatchAbandoned(String account, String stream, String domain, String batch, String reason)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "stream_batch_abandoned";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "STREAM.BATCH_ABANDONED." + stream;
        }
    }

    record StreamQuorumLost(String account, String stream, List<PeerInfo> replicas, String domain) implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "stream_quorum_lost";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "STREAM.QUORUM_LOST." + stream;
        }
    }

    record ConsumerLeaderElected(
            String account, String stream, String consumer, String leader, List<PeerInfo> replicas, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "consumer_leader_elected";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER.LEADER_ELECTED." + stream + "." + consumer;
        }
    }

    record ConsumerQuorumLost(String account, String stream, String consumer, List<PeerInfo> replicas, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "consumer_quorum_lost";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER.QUORUM_LOST." + stream + "." + consumer;
        }
    }

    /** The operation performed on a stream or consumer. */
    enum ActionType {
        CREATE,
        DELETE,
        MODIFY
    }

    record StreamAction(String stream, ActionType action, String domain) implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "stream_action";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "STREAM." + subjectToken(action) + "." + stream;
        }
    }

    record ConsumerAction(String stream, String consumer, ActionType action, String domain) implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "consumer_action";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER." + subjectToken(action) + "." + stream + "." + consumer;
        }
    }

    /** Start or end of a consumer pause. {@code until} is the pause deadline. */
    record ConsumerPause(String stream, String consumer, boolean paused, Instant until, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "consumer_pause";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER.PAUSE." + stream + "." + consumer;
        }
    }

    /**
     * Reports that a consumer's priority group was pinned to one client, which then receives all of the group's
     * messages. {@code client} is the {@code Nats-Pin-Id} assigned to that client.
     */
    record ConsumerPinned(String account, String stream, String consumer, String group, String client, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "consumer_group_pinned";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER.PINNED." + stream + "." + consumer;
        }
    }

    /**
     * Reports that a consumer's priority group is no longer pinned to a client. {@code reason} is {@code admin} or
     * {@code timeout}.
     */
    record ConsumerUnpinned(String account, String stream, String consumer, String group, String reason, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "consumer_group_unpinned";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER.UNPINNED." + stream + "." + consumer;
        }
    }

    /** A sampled acknowledgment. {@code ackNanos} is the time from delivery to acknowledgment. */
    record ConsumerAck(
            String stream,
            String consumer,
            long consumerSeq,
            long streamSeq,
            long ackNanos,
            int deliveries,
            String domain)
            implements Advisory {
        @Override
        public String type() {
            return "io.nats.jetstream.metric.v1.consumer_ack";
        }

        @Override
        public String subject() {
            return "$JS.EVENT.METRIC.CONSUMER.ACK." + stream + "." + consumer;
        }
    }

    record MaxDeliver(String stream, String consumer, long streamSeq, int deliveries, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "max_deliver";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER.MAX_DELIVERIES." + stream + "." + consumer;
        }
    }

    record Nak(String stream, String consumer, long consumerSeq, long streamSeq, int deliveries, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "nak";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER.MSG_NAKED." + stream + "." + consumer;
        }
    }

    record Terminated(
            String stream,
            String consumer,
            long consumerSeq,
            long streamSeq,
            int deliveries,
            String reason,
            String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "terminated";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "CONSUMER.MSG_TERMINATED." + stream + "." + consumer;
        }
    }

    /** Start of a stream backup. {@code state} is the state that is backed up. */
    record BackupStarted(String stream, StreamState state, ClientInfo client, String domain) implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "snapshot_create";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "STREAM.SNAPSHOT_CREATE." + stream;
        }
    }

    /** Completion of a stream backup. */
    record BackupCompleted(String stream, Instant start, Instant end, ClientInfo client, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "snapshot_complete";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "STREAM.SNAPSHOT_COMPLETE." + stream;
        }
    }

    /** Start of a stream restore. */
    record RestoreStarted(String stream, ClientInfo client, String domain) implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "restore_create";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "STREAM.RESTORE_CREATE." + stream;
        }
    }

    /** Completion of a stream restore. {@code bytes} is the size of the received archive. */
    record RestoreCompleted(String stream, Instant start, Instant end, long bytes, ClientInfo client, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "restore_complete";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "STREAM.RESTORE_COMPLETE." + stream;
        }
    }

    record ServerOutOfSpace(String server, String serverId, String stream, String cluster, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "server_out_of_space";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "SERVER.OUT_OF_STORAGE";
        }
    }

    record ServerRemoved(String server, String serverId, String cluster, String domain) implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "server_removed";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "SERVER.REMOVED";
        }
    }

    record ApiLimitReached(String server, String domain, long dropped) implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "api_limit_reached";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "API.LIMIT_REACHED";
        }
    }

    /** Audit record of an API request that {@code server} responded to. */
    record ApiAudit(String server, AuditedRequest request, ApiResponse response, String domain) implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + "api_audit";
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + "API";
        }
    }

    record ClientConnect(ServerInfo server, ClientInfo client) implements Advisory {
        @Override
        public String type() {
            return SERVER_TYPE_PREFIX + "client_connect";
        }

        @Override
        public String subject() {
            return subject(client.account());
        }

        /** Returns the subject of the account's connect events. */
        public static String subject(String account) {
            return "$SYS.ACCOUNT." + account + ".CONNECT";
        }
    }

    /** A client disconnect. {@code sent} and {@code received} count the traffic from the server's point of view. */
    record ClientDisconnect(
            ServerInfo server, ClientInfo client, Instant stop, DataStats sent, DataStats received, String reason)
            implements Advisory {
        @Override
        public String type() {
            return SERVER_TYPE_PREFIX + "client_disconnect";
        }

        @Override
        public String subject() {
            return subject(client.account());
        }

        /** Returns the subject of the account's disconnect events. */
        public static String subject(String account) {
            return "$SYS.ACCOUNT." + account + ".DISCONNECT";
        }
    }

    /** The number of an account's connections on one server, published on both a legacy and a current subject. */
    record AccountConnections(String subject, ServerInfo server, MonitorData.AccountStat stat) implements Advisory {
        @Override
        public String type() {
            return SERVER_TYPE_PREFIX + "account_connections";
        }

        /** Returns the subjects on which the account's connection counts are published. */
        public static List<String> subjects(String account) {
            return List.of("$SYS.ACCOUNT." + account + ".SERVER.CONNS", "$SYS.SERVER.ACCOUNT." + account + ".CONNS");
        }
    }

    /** Shutdown of a server, or its entry into lame duck mode. The body contains only the server info. */
    record ServerShutdown(ServerInfo server, boolean lameDuck) implements Advisory {
        @Override
        public String type() {
            return "";
        }

        @Override
        public String subject() {
            return subject(server.id(), lameDuck);
        }

        /** Returns the subject on which the given server publishes this event. */
        public static String subject(String serverId, boolean lameDuck) {
            return "$SYS.SERVER." + serverId + (lameDuck ? ".LAMEDUCK" : ".SHUTDOWN");
        }
    }

    /** Subject prefix of JetStream advisories. */
    String SUBJECT_PREFIX = "$JS.EVENT.ADVISORY.";

    /** Schema name prefix of JetStream advisories. */
    String JETSTREAM_TYPE_PREFIX = "io.nats.jetstream.advisory.v1.";

    /** Schema name prefix of client events. */
    String SERVER_TYPE_PREFIX = "io.nats.server.advisory.v1.";

    private static String subjectToken(ActionType action) {
        return switch (action) {
            case CREATE -> "CREATED";
            case DELETE -> "DELETED";
            case MODIFY -> "UPDATED";
        };
    }
}
