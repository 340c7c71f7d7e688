package wavetank.core.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.monitor.DataStats;
import wavetank.core.api.monitor.MonitorData;
import wavetank.core.api.monitor.ServerInfo;
import wavetank.core.api.stream.StreamState;

/**
 * What a server tells by itself, without being asked: the advisories of JetStream (section 14 of the spec) and the events of the system account.
 * An {@code account} is empty in what the account itself hears, and told to the system account only; replicas include who tells.
 */
public sealed interface Advisory {
    /** Where it is published. */
    String subject();

    /** Its schema's name, {@code io.nats.jetstream.advisory.v1.stream_action} for example; empty where the body has none. */
    String type();

    /**
     * An advisory on its way.
     *
     * @param id 22 letters and digits
     */
    record Event(String id, Instant time, Advisory advisory) {}

    /** {@code leader}: a peer id, not a name. */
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

    /** {@code leader}: a server's name. */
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

    /** Messages of an atomic batch that are not stored. {@code reason}: {@code incomplete}, {@code large} or {@code timeout}. */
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

    /** What has been done to a stream or consumer. */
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

    /** {@code until}: when the pause ends, or ended. */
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

    /** One client of a priority group has the consumer for itself, known as {@code client}. */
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

    /** {@code reason}: {@code admin} or {@code timeout}. */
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

    /** A sample: a client has acknowledged a message, {@code ackNanos} after it got it. */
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

    /** A backup of a stream is sent to a client from now on, or comes from one. {@code state}: what is in it; null if it comes. */
    record BackupStarted(String stream, @Nullable StreamState state, ClientInfo client, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + (state == null ? "restore_create" : "snapshot_create");
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + (state == null ? "STREAM.RESTORE_CREATE." : "STREAM.SNAPSHOT_CREATE.") + stream;
        }
    }

    /** {@code bytes}: how many have come; −1 if the backup was sent. */
    record BackupCompleted(String stream, Instant start, Instant end, long bytes, ClientInfo client, String domain)
            implements Advisory {
        @Override
        public String type() {
            return JETSTREAM_TYPE_PREFIX + (bytes < 0 ? "snapshot_complete" : "restore_complete");
        }

        @Override
        public String subject() {
            return SUBJECT_PREFIX + (bytes < 0 ? "STREAM.SNAPSHOT_COMPLETE." : "STREAM.RESTORE_COMPLETE.") + stream;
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

    /** {@code server} has answered a call. */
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

        /** Where connections of that account are told. */
        public static String subject(String account) {
            return "$SYS.ACCOUNT." + account + ".CONNECT";
        }
    }

    /** {@code sent} and {@code received} as the server counts: what it gave to the client and got from it. */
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

        /** Where lost connections of that account are told. */
        public static String subject(String account) {
            return "$SYS.ACCOUNT." + account + ".DISCONNECT";
        }
    }

    /** How many clients an account has at a server; told under an old and a new subject. */
    record AccountConnections(String subject, ServerInfo server, MonitorData.AccountStat stat) implements Advisory {
        @Override
        public String type() {
            return SERVER_TYPE_PREFIX + "account_connections";
        }

        /** Where that is told of an account. */
        public static List<String> subjects(String account) {
            return List.of("$SYS.ACCOUNT." + account + ".SERVER.CONNS", "$SYS.SERVER.ACCOUNT." + account + ".CONNS");
        }
    }

    /** A server stops, or goes into lame-duck mode. Its body is nothing but the server. */
    record ServerShutdown(ServerInfo server, boolean lameDuck) implements Advisory {
        @Override
        public String type() {
            return "";
        }

        @Override
        public String subject() {
            return subject(server.id(), lameDuck);
        }

        /** Where a server of that id tells it. */
        public static String subject(String serverId, boolean lameDuck) {
            return "$SYS.SERVER." + serverId + (lameDuck ? ".LAMEDUCK" : ".SHUTDOWN");
        }
    }

    /** What the subjects of JetStream's advisories begin with. */
    String SUBJECT_PREFIX = "$JS.EVENT.ADVISORY.";

    /** What the schemas' names of JetStream's advisories begin with. */
    String JETSTREAM_TYPE_PREFIX = "io.nats.jetstream.advisory.v1.";

    /** What the schemas' names of events of clients begin with. */
    String SERVER_TYPE_PREFIX = "io.nats.server.advisory.v1.";

    private static String subjectToken(ActionType action) {
        return switch (action) {
            case CREATE -> "CREATED";
            case DELETE -> "DELETED";
            case MODIFY -> "UPDATED";
        };
    }
}
