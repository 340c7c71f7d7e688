package wavetank.sim.scenario.conf;

import static wavetank.sim.scenario.conf.ConfType.ADDRESS;
import static wavetank.sim.scenario.conf.ConfType.ANY;
import static wavetank.sim.scenario.conf.ConfType.BLOCK;
import static wavetank.sim.scenario.conf.ConfType.BOOLEAN;
import static wavetank.sim.scenario.conf.ConfType.DURATION;
import static wavetank.sim.scenario.conf.ConfType.INTEGER;
import static wavetank.sim.scenario.conf.ConfType.LIST;
import static wavetank.sim.scenario.conf.ConfType.QUOTED_DURATION;
import static wavetank.sim.scenario.conf.ConfType.SIZE;
import static wavetank.sim.scenario.conf.ConfType.STRING;
import static wavetank.sim.scenario.conf.ConfType.STRINGS;
import static wavetank.sim.scenario.conf.ConfType.URL;

import java.util.List;

/**
 * The blocks and keys of a nats-server 2.14.5 configuration (NATS {@code opts.go}) and the simulator's support for each
 * key.
 */
final class ConfSchema {
    private static final String NO_TLS = "connections are plain TCP";
    private static final String LIMIT_NOT_ENFORCED = "the limit is not enforced";
    private static final String PERMISSIONS_NOT_ENFORCED = "all users may publish and subscribe to all subjects";
    private static final String NO_IMPORTS = "accounts are fully isolated";
    private static final String PASSWORD_ONLY = "only password authentication is supported";
    private static final String USES_DEFAULT = "the default applies";

    static final ConfSection TOP_LEVEL = new ConfSection("top level")
            .simulated(STRING, "server_name", "system_account|system")
            .simulated(STRINGS, "server_tags")
            .simulated(ADDRESS, "listen", "http")
            .simulated(INTEGER, "port", "http_port|monitor_port")
            .simulated(BLOCK, "cluster", "gateway", "authorization")
            .simulated(ANY, "jetstream", "accounts")
            .simulated(DURATION, "ping_interval")
            .simulated(QUOTED_DURATION, "lame_duck_duration", "lame_duck_grace_period")
            .ignored(STRING, "store_dir|storedir", "host|net", "client_advertise", "http_base_path", "remote_syslog")
            .ignored(STRING, "log_file|logfile", "pid_file|pidfile", "ports_file_dir")
            .ignored(BOOLEAN, "debug", "trace", "trace_verbose", "trace_headers", "logtime", "logtime_utc", "syslog")
            .ignored(BOOLEAN, "disable_sublist_cache|no_sublist_cache")
            .ignored(INTEGER, "log_size_limit|logfile_size_limit", "log_max_num|logfile_max_num", "max_traced_msg_len")
            .ignored(INTEGER, "prof_port", "prof_block_rate", "connect_error_reports", "reconnect_error_reports")
            .ignored(INTEGER, "max_closed_clients")
            .ignored(BLOCK, "server_metadata")
            .notSimulated(BLOCK, NO_TLS, "tls", "resolver_tls")
            .notSimulated(ANY, NO_TLS, "ocsp", "ocsp_cache", "allow_non_tls", "proxy_protocol", "proxies")
            .notSimulated(ADDRESS, NO_TLS, "https")
            .notSimulated(INTEGER, NO_TLS, "https_port")
            .notSimulated(BLOCK, "leaf nodes are not supported", "leafnodes|leaf")
            .notSimulated(BLOCK, "clients connect only with the NATS protocol over TCP", "websocket|ws", "mqtt")
            .notSimulated(
                    ANY,
                    "only accounts defined in the file are used",
                    "operator|operators|roots|root|root_operators|root_operator")
            .notSimulated(
                    ANY, "only accounts defined in the file are used", "resolver|account_resolver|accounts_resolver")
            .notSimulated(
                    ANY, "only accounts defined in the file are used", "resolver_preload", "resolver_pinned_accounts")
            .notSimulated(ANY, "only accounts defined in the file are used", "trusted_keys|trusted")
            .notSimulated(STRING, "clients must authenticate", "no_auth_user", "default_sentinel")
            .notSimulated(BOOLEAN, "the system account always exists", "no_system_account|no_system|no_sys_acc")
            .notSimulated(BLOCK, "subjects are not mapped", "mappings|maps")
            .notSimulated(BLOCK, "all servers share one JetStream domain", "default_js_domain")
            .notSimulated(ANY, USES_DEFAULT, "feature_flags", "no_header_support", "no_fast_producer_stall")
            .notSimulated(INTEGER, USES_DEFAULT, "max_payload", "max_pending", "max_control_line", "ping_max")
            .notSimulated(INTEGER, LIMIT_NOT_ENFORCED, "max_connections|max_conn", "max_subscriptions|max_subs")
            .notSimulated(INTEGER, LIMIT_NOT_ENFORCED, "max_sub_tokens|max_subscription_tokens")
            .notSimulated(DURATION, USES_DEFAULT, "write_deadline")
            .notSimulated(STRING, USES_DEFAULT, "write_timeout");

    static final ConfSection CLUSTER = new ConfSection("cluster")
            .simulated(STRING, "name")
            .simulated(ADDRESS, "listen")
            .simulated(INTEGER, "port")
            .simulated(LIST, "routes")
            .ignored(STRING, "host|net", "cluster_advertise|advertise")
            .ignored(BOOLEAN, "no_advertise", "connect_backoff")
            .ignored(INTEGER, "connect_retries", "pool_size")
            .ignored(BLOCK, "authorization")
            .ignored(ANY, "accounts", "compression")
            .notSimulated(BLOCK, NO_TLS, "tls")
            .notSimulated(BLOCK, "routes carry all subjects", "permissions")
            .notSimulated(DURATION, "routes use the top-level ping_interval", "ping_interval")
            .notSimulated(DURATION, USES_DEFAULT, "write_deadline")
            .notSimulated(INTEGER, USES_DEFAULT, "ping_max")
            .notSimulated(STRING, USES_DEFAULT, "write_timeout");

    static final ConfSection GATEWAY = new ConfSection("gateway")
            .simulated(STRING, "name")
            .simulated(ADDRESS, "listen")
            .simulated(INTEGER, "port")
            .simulated(LIST, "gateways")
            .ignored(STRING, "host|net", "advertise")
            .ignored(BOOLEAN, "connect_backoff", "reject_unknown_cluster|reject_unknown")
            .ignored(INTEGER, "connect_retries")
            .ignored(BLOCK, "authorization")
            .notSimulated(BLOCK, NO_TLS, "tls")
            .notSimulated(DURATION, USES_DEFAULT, "write_deadline")
            .notSimulated(STRING, USES_DEFAULT, "write_timeout");

    /** An entry of a gateway's list of remote clusters. */
    static final ConfSection REMOTE_GATEWAY = new ConfSection("gateways")
            .simulated(STRING, "name")
            .simulated(URL, "url")
            .simulated(LIST, "urls")
            .notSimulated(BLOCK, NO_TLS, "tls");

    static final ConfSection JETSTREAM = new ConfSection("jetstream")
            .simulated(BOOLEAN, "enabled|enable")
            .simulated(ANY, "sync_interval|sync")
            .simulated(SIZE, "max_mem|max_memory_store|max_mem_store", "max_file|max_file_store")
            .simulated(STRING, "unique_tag")
            .simulated(BLOCK, "limits")
            .simulated(INTEGER, "meta_compact")
            .simulated(SIZE, "meta_compact_size")
            .ignored(STRING, "store_dir|store|storedir", "cipher", "key|ek|encryption_key")
            .ignored(STRING, "prev_key|prev_ek|prev_encryption_key", "extension_hint")
            .ignored(BLOCK, "tpm")
            .ignored(INTEGER, "max_concurrent_io")
            .ignored(BOOLEAN, "strict")
            .notSimulated(STRING, "all servers share one JetStream domain", "domain")
            .notSimulated(BOOLEAN, "meta snapshots are written immediately", "meta_compact_sync")
            .notSimulated(SIZE, USES_DEFAULT, "max_outstanding_catchup", "max_buffered_size")
            .notSimulated(INTEGER, USES_DEFAULT, "max_buffered_msgs", "request_queue_limit", "info_queue_limit");

    static final ConfSection LIMITS = new ConfSection("jetstream limits")
            .simulated(INTEGER, "max_ha_assets")
            .notSimulated(INTEGER, LIMIT_NOT_ENFORCED, "max_ack_pending", "max_request_batch")
            .notSimulated(QUOTED_DURATION, LIMIT_NOT_ENFORCED, "duplicate_window")
            .notSimulated(BLOCK, USES_DEFAULT, "batch");

    static final ConfSection AUTHORIZATION = new ConfSection("authorization")
            .simulated(STRING, "user|username", "password|pass")
            .simulated(LIST, "users")
            .ignored(ANY, "timeout")
            .notSimulated(STRING, PASSWORD_ONLY, "token")
            .notSimulated(BLOCK, PERMISSIONS_NOT_ENFORCED, "default_permissions|default_permission|permissions")
            .notSimulated(BLOCK, PASSWORD_ONLY, "auth_callout|auth_hook")
            .notSimulated(BOOLEAN, NO_TLS, "proxy_required");

    static final ConfSection USER = new ConfSection("user")
            .simulated(STRING, "user|username", "password|pass", "nkey")
            .notSimulated(BLOCK, PERMISSIONS_NOT_ENFORCED, "permissions|permission|authorization")
            .notSimulated(ANY, "all connection types are allowed", "allowed_connection_types|connection_types|clients")
            .notSimulated(BOOLEAN, NO_TLS, "proxy_required");

    static final ConfSection ACCOUNT = new ConfSection("account")
            .simulated(LIST, "users")
            .simulated(ANY, "jetstream")
            .ignored(STRING, "nkey")
            .ignored(ANY, "msg_trace|trace_dest")
            .notSimulated(LIST, NO_IMPORTS, "imports", "exports")
            .notSimulated(BLOCK, PERMISSIONS_NOT_ENFORCED, "default_permissions")
            .notSimulated(BLOCK, "subjects are not mapped", "mappings|maps")
            .notSimulated(BLOCK, LIMIT_NOT_ENFORCED, "limits");

    static final ConfSection ACCOUNT_JETSTREAM = new ConfSection("account jetstream")
            .simulated(INTEGER, "max_memory|max_mem|mem|memory", "max_file|max_store|max_disk|store|disk")
            .simulated(INTEGER, "max_streams|streams", "max_consumers|consumers", "max_ack_pending")
            .simulated(BOOLEAN, "max_bytes_required|max_stream_bytes|max_bytes")
            .simulated(INTEGER, "memory_max_stream_bytes|mem_max_stream_bytes")
            .simulated(INTEGER, "disk_max_stream_bytes|store_max_stream_bytes")
            .notSimulated(STRING, "replication uses the system account", "cluster_traffic");

    /** All sections, in documentation order. */
    static final List<ConfSection> ALL = List.of(
            TOP_LEVEL,
            CLUSTER,
            GATEWAY,
            REMOTE_GATEWAY,
            JETSTREAM,
            LIMITS,
            AUTHORIZATION,
            USER,
            ACCOUNT,
            ACCOUNT_JETSTREAM);

    private ConfSchema() {}
}
