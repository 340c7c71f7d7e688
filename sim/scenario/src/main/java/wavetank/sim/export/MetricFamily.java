package wavetank.sim.export;

/**
 * The exported metrics. The {@code gnatsd} and {@code jetstream} names match prometheus-nats-exporter, so that its
 * dashboards work with a run. The {@code wavetank} metrics have no equivalent there.
 */
enum MetricFamily {
    CONNECTIONS("gnatsd_varz_connections", "Clients that are connected."),
    SUBSCRIPTIONS("gnatsd_varz_subscriptions", "Subscriptions of clients and of the server itself."),
    IN_MSGS("gnatsd_varz_in_msgs", "Messages that clients have sent."),
    IN_BYTES("gnatsd_varz_in_bytes", "Bytes that clients have sent."),
    OUT_MSGS("gnatsd_varz_out_msgs", "Messages that clients were sent."),
    OUT_BYTES("gnatsd_varz_out_bytes", "Bytes that clients were sent."),
    SLOW_CONSUMERS("gnatsd_varz_slow_consumers", "Clients that were too slow."),
    VARZ_MAX_MEMORY("gnatsd_varz_jetstream_config_max_memory", "Bytes of memory that JetStream may take."),
    VARZ_MAX_STORAGE("gnatsd_varz_jetstream_config_max_storage", "Bytes on disk that JetStream may take."),
    VARZ_MEMORY("gnatsd_varz_jetstream_stats_memory", "Bytes of memory that JetStream has taken."),
    VARZ_STORAGE("gnatsd_varz_jetstream_stats_storage", "Bytes on disk that JetStream has taken."),

    SERVER_STREAMS("jetstream_server_total_streams", "Replicas of streams on the server."),
    SERVER_CONSUMERS("jetstream_server_total_consumers", "Replicas of consumers on the server."),
    SERVER_MESSAGES("jetstream_server_total_messages", "Messages that the server stores."),
    SERVER_BYTES("jetstream_server_total_message_bytes", "Bytes of these messages."),
    SERVER_MAX_MEMORY("jetstream_server_max_memory", "Bytes of memory that JetStream may take."),
    SERVER_MAX_STORAGE("jetstream_server_max_storage", "Bytes on disk that JetStream may take."),

    STREAM_MESSAGES("jetstream_stream_total_messages", "Messages of a stream that this replica stores."),
    STREAM_BYTES("jetstream_stream_total_bytes", "Bytes of these messages."),
    STREAM_FIRST_SEQ("jetstream_stream_first_seq", "Sequence of the first of them."),
    STREAM_LAST_SEQ("jetstream_stream_last_seq", "Sequence that was given last."),
    STREAM_CONSUMERS("jetstream_stream_consumer_count", "Consumers of the stream that this server has."),

    DELIVERED_CONSUMER_SEQ("jetstream_consumer_delivered_consumer_seq", "Deliveries of a consumer."),
    DELIVERED_STREAM_SEQ("jetstream_consumer_delivered_stream_seq", "Sequence of the message delivered last."),
    ACK_FLOOR_CONSUMER_SEQ("jetstream_consumer_ack_floor_consumer_seq", "Delivery up to which all are acknowledged."),
    ACK_FLOOR_STREAM_SEQ("jetstream_consumer_ack_floor_stream_seq", "Message up to which all are acknowledged."),
    NUM_ACK_PENDING("jetstream_consumer_num_ack_pending", "Messages delivered and not yet acknowledged."),
    NUM_REDELIVERED("jetstream_consumer_num_redelivered", "Those of them that were delivered again."),
    NUM_PENDING("jetstream_consumer_num_pending", "Messages still to be delivered."),

    SERVER_UP("wavetank_server_up", "1 while the server runs, paused or not."),
    REPLICA_LEADS("wavetank_replica_leads", "1 where the group's leader is."),
    REPLICA_TERM("wavetank_replica_term", "RAFT term of a replica."),
    REPLICA_COMMIT("wavetank_replica_commit", "Index up to which a replica knows its group's log to be committed."),
    REPLICA_LAG("wavetank_replica_lag", "Entries that a replica lacks, as the group's leader sees it."),
    ELECTIONS("wavetank_elections", "New leaders of a group.", true),
    ACKNOWLEDGED("wavetank_acknowledged", "Published messages that were acknowledged.", true),
    FAULTS("wavetank_faults_in_force", "Faults that nobody has undone.");

    final String metricName;
    final String help;
    final boolean isCounter;

    MetricFamily(String metricName, String help) {
        this(metricName, help, false);
    }

    /** Creates a family that is a counter if {@code isCounter} is true, and a gauge otherwise. */
    MetricFamily(String metricName, String help, boolean isCounter) {
        this.metricName = metricName;
        this.help = help;
        this.isCounter = isCounter;
    }
}
