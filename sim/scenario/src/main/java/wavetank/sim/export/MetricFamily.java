package wavetank.sim.export;

/**
 * The exported metrics. The {@code gnatsd} and {@code jetstream} names match prometheus-nats-exporter, so that its
 * dashboards work with a run. The {@code wavetank} metrics have no equivalent there.
 */
enum MetricFamily {
    CONNECTIONS("gnatsd_varz_connections", "Current client connections."),
    SUBSCRIPTIONS("gnatsd_varz_subscriptions", "Current client and internal subscriptions."),
    IN_MSGS("gnatsd_varz_in_msgs", "Messages received from clients."),
    IN_BYTES("gnatsd_varz_in_bytes", "Bytes received from clients."),
    OUT_MSGS("gnatsd_varz_out_msgs", "Messages sent to clients."),
    OUT_BYTES("gnatsd_varz_out_bytes", "Bytes sent to clients."),
    SLOW_CONSUMERS("gnatsd_varz_slow_consumers", "Slow consumers detected."),
    VARZ_MAX_MEMORY("gnatsd_varz_jetstream_config_max_memory", "JetStream memory limit in bytes."),
    VARZ_MAX_STORAGE("gnatsd_varz_jetstream_config_max_storage", "JetStream file storage limit in bytes."),
    VARZ_MEMORY("gnatsd_varz_jetstream_stats_memory", "JetStream memory usage in bytes."),
    VARZ_STORAGE("gnatsd_varz_jetstream_stats_storage", "JetStream file storage usage in bytes."),

    SERVER_STREAMS("jetstream_server_total_streams", "Stream replicas on the server."),
    SERVER_CONSUMERS("jetstream_server_total_consumers", "Consumer replicas on the server."),
    SERVER_MESSAGES("jetstream_server_total_messages", "Messages stored on the server."),
    SERVER_BYTES("jetstream_server_total_message_bytes", "Size of the stored messages in bytes."),
    SERVER_MAX_MEMORY("jetstream_server_max_memory", "JetStream memory limit in bytes."),
    SERVER_MAX_STORAGE("jetstream_server_max_storage", "JetStream file storage limit in bytes."),

    STREAM_MESSAGES("jetstream_stream_total_messages", "Messages stored by this stream replica."),
    STREAM_BYTES("jetstream_stream_total_bytes", "Size of the stored messages in bytes."),
    STREAM_FIRST_SEQ("jetstream_stream_first_seq", "First sequence of the stream replica."),
    STREAM_LAST_SEQ("jetstream_stream_last_seq", "Last sequence of the stream replica."),
    STREAM_CONSUMERS("jetstream_stream_consumer_count", "Consumers of the stream on this server."),

    DELIVERED_CONSUMER_SEQ("jetstream_consumer_delivered_consumer_seq", "Consumer sequence of the last delivery."),
    DELIVERED_STREAM_SEQ("jetstream_consumer_delivered_stream_seq", "Stream sequence of the last delivery."),
    ACK_FLOOR_CONSUMER_SEQ("jetstream_consumer_ack_floor_consumer_seq", "Consumer sequence of the ack floor."),
    ACK_FLOOR_STREAM_SEQ("jetstream_consumer_ack_floor_stream_seq", "Stream sequence of the ack floor."),
    NUM_ACK_PENDING("jetstream_consumer_num_ack_pending", "Messages delivered and not yet acknowledged."),
    NUM_REDELIVERED("jetstream_consumer_num_redelivered", "Unacknowledged messages that were redelivered."),
    NUM_PENDING("jetstream_consumer_num_pending", "Messages not yet delivered."),

    SERVER_UP("wavetank_server_up", "1 if the server process is running or paused."),
    REPLICA_IS_LEADER("wavetank_replica_is_leader", "1 if the replica is the leader of its group."),
    REPLICA_TERM("wavetank_replica_term", "Raft term of the replica."),
    REPLICA_COMMIT("wavetank_replica_commit", "Raft commit index of the replica."),
    REPLICA_LAG("wavetank_replica_lag", "Entries by which the replica lags, according to the leader."),
    ELECTIONS("wavetank_elections", "Leaders elected in the group.", true),
    ACKNOWLEDGED("wavetank_acknowledged", "Published messages that were acknowledged.", true),
    FAULTS("wavetank_active_faults", "Faults that have not been healed.");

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
