package wavetank.sim.natscli.check;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import wavetank.core.api.AccountInfo;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.PeerInfo;
import wavetank.core.api.monitor.MetaClusterInfo;
import wavetank.core.api.monitor.ServerVariables;
import wavetank.sim.natscli.args.ParsedArgs;
import wavetank.sim.natscli.client.CliConnection;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;
import wavetank.sim.natscli.client.JsmClient;
import wavetank.sim.natscli.client.SystemClient;
import wavetank.sim.natscli.format.CliStyle;
import wavetank.sim.natscli.format.Humanize;
import wavetank.sim.natscli.pubsub.PublishAction;

/**
 * The {@code server check} commands for the connection, a request-reply service, the meta group, the account's
 * JetStream usage and a single server.
 */
final class ServerChecks {
    private static final long SECOND_MICROS = 1_000_000;
    private static final long NANOS_PER_MICRO = 1_000;
    private static final String ECHO_SUBJECT = "_INBOX.check";

    private ServerChecks() {}

    // ---- connection and service

    static int checkConnection(CliSession session) throws CommandException {
        return CheckRunner.run(session, "connections", "Connection", result -> {
            CliConnection connection = connect(session);
            ParsedArgs args = session.args();
            String connectedMessage = "connected to " + connection.info().url();
            double rtt = CheckRunner.toSeconds(connection.ping() * NANOS_PER_MICRO);
            addTimeMetric(result, args, "connect", "connect_time", rtt, "Time taken to connect to NATS");
            result.ok(connectedMessage + " in " + CheckRunner.formatSeconds(rtt));
            addTimeMetric(result, args, "rtt", "rtt", rtt, "The round-trip-time of the connection");
            result.ok("rtt time " + CheckRunner.formatSeconds(rtt));
            double echoSeconds = CheckRunner.toSeconds(measureEchoMicros(session, connection) * NANOS_PER_MICRO);
            addTimeMetric(
                    result, args, "req", "request_time", echoSeconds, "Time taken for a full Request-Reply operation");
            result.ok("round trip took " + Humanize.fixedDecimals(echoSeconds, 6) + "s");
        });
    }

    private static CliConnection connect(CliSession session) throws CommandException {
        try {
            return session.connection();
        } catch (CommandException e) {
            throw e.withContext("connection failed");
        }
    }

    private static void addTimeMetric(
            CheckResult result, ParsedArgs args, String flagPrefix, String metric, double seconds, String help) {
        result.addMetric(
                metric,
                seconds,
                CheckRunner.flagSeconds(args, flagPrefix + "-warn"),
                CheckRunner.flagSeconds(args, flagPrefix + "-critical"),
                "s",
                help);
    }

    /** Publishes a message to the client's own subscription and returns the round-trip time (µs). */
    private static long measureEchoMicros(CliSession session, CliConnection connection) throws CommandException {
        Instant start = connection.now();
        boolean[] received = {false};
        Runnable unsubscribe = connection.subscribe(ECHO_SUBJECT, "", message -> received[0] = true);
        connection.publish(ECHO_SUBJECT, Headers.NONE, Payload.of("check"));
        while (!received[0] && connection.microsSince(start) < session.timeoutMicros()) {
            connection.sleep(SECOND_MICROS / 1_000);
        }
        unsubscribe.run();
        if (!received[0]) {
            throw CommandException.of("did not receive from " + ECHO_SUBJECT + ": nats: timeout");
        }
        return connection.microsSince(start);
    }

    static int checkRequest(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        return CheckRunner.run(session, "request", args.string("subject"), result -> {
            CliConnection connection = connect(session);
            Headers headers = PublishAction.parseHeaders(session, args.strings("headers"), 0);
            Instant start = connection.now();
            CliConnection.RequestResult outcome = connection.request(
                    args.string("subject"), headers, Payload.of(args.string("payload")), session.timeoutMicros());
            double elapsedSeconds =
                    Math.round(Duration.between(start, connection.now()).toNanos() / 1e6) / 1e3;
            double warning = CheckRunner.flagSeconds(args, "response-warn");
            double critical = CheckRunner.flagSeconds(args, "response-critical");
            result.addMetric("time", elapsedSeconds, warning, critical, "s", "How long the request took");
            if (!(outcome instanceof CliConnection.RequestResult.Success success)) {
                CommandException reason = outcome instanceof CliConnection.RequestResult.NoResponders
                        ? CommandException.noResponders()
                        : CommandException.deadlineExceeded();
                throw reason.withContext("could not send request");
            }
            if (!Pattern.compile(args.string("match-payload"))
                    .matcher(success.message().payload().text())
                    .find()) {
                result.critical("response does not match regexp");
            }
            if (critical > 0 && elapsedSeconds > critical) {
                result.critical("response took " + CheckRunner.formatSeconds(elapsedSeconds));
            } else if (warning > 0 && elapsedSeconds > warning) {
                result.warn("response took " + CheckRunner.formatSeconds(elapsedSeconds));
            }
            if (result.isOk()) {
                result.ok("Valid response");
            }
        });
    }

    // ---- meta group

    static int checkMeta(CliSession session) throws CommandException {
        return CheckRunner.run(session, "meta", "JetStream Meta Cluster", result -> {
            connect(session);
            MetaClusterInfo meta;
            try {
                meta = new SystemClient(session).metaLeaderJsz(SECOND_MICROS).meta();
            } catch (CommandException e) {
                throw e.withContext("JSZ API request failed");
            }
            if (meta == null) {
                throw CommandException.of("no cluster information");
            }
            if (meta.leader().isEmpty()) {
                throw CommandException.of("No leader");
            }
            List<PeerInfo> replicas = meta.replicas();
            checkMetaPeers(result, session.args(), meta.leader(), replicas == null ? List.of() : replicas);
        });
    }

    private static void checkMetaPeers(CheckResult result, ParsedArgs args, String leader, List<PeerInfo> replicas) {
        int peers = replicas.size() + 1;
        long expectedPeers = args.number("expect");
        long lagThreshold = args.number("lag-critical");
        double maxInactiveSeconds = CheckRunner.flagSeconds(args, "seen-critical");
        result.addMetric("peers", peers, expectedPeers, expectedPeers, "", "Configured RAFT peers");
        if (expectedPeers > 0 && peers != expectedPeers) {
            result.critical(peers + " peers of expected " + expectedPeers);
        }
        long notCurrent = replicas.stream().filter(peer -> !peer.current()).count();
        long inactive = replicas.stream()
                .filter(peer ->
                        maxInactiveSeconds > 0 && CheckRunner.toSeconds(peer.activeNanos()) > maxInactiveSeconds)
                .count();
        long offline = replicas.stream().filter(PeerInfo::offline).count();
        long lagging = replicas.stream()
                .filter(peer -> lagThreshold > 0 && peer.lag() > lagThreshold)
                .count();
        result.addMetric("peer_offline", offline, "", "Offline RAFT peers");
        result.addMetric("peer_not_current", notCurrent, "", "RAFT peers that are not current");
        result.addMetric("peer_inactive", inactive, "", "Inactive RAFT peers");
        result.addMetric("peer_lagged", lagging, "", "RAFT peers that are lagged more than configured threshold");
        reportCriticalIfAny(result, notCurrent, " not current");
        reportCriticalIfAny(result, inactive, " inactive more than " + CheckRunner.formatSeconds(maxInactiveSeconds));
        reportCriticalIfAny(result, offline, " offline");
        reportCriticalIfAny(result, lagging, " lagged more than " + lagThreshold + " ops");
        if (result.isOk()) {
            result.ok(peers + " peers led by " + leader);
        }
    }

    private static void reportCriticalIfAny(CheckResult result, long count, String suffix) {
        if (count > 0) {
            result.critical(count + suffix);
        }
    }

    // ---- account

    static int checkJetStream(CliSession session) throws CommandException {
        return CheckRunner.run(session, "jetstream", "JetStream", result -> {
            ParsedArgs args = session.args();
            connect(session);
            JsmClient api = new JsmClient(session);
            try {
                AccountInfo account = api.accountInfo();
                long memoryLimit = account.limits().maxMemory();
                long storageLimit = account.limits().maxStorage();
                checkUsage(result, args, "memory", "mem", "B", memoryLimit, account.memory());
                checkUsage(result, args, "storage", "store", "B", storageLimit, account.storage());
                checkUsage(
                        result, args, "streams", "streams", "", account.limits().maxStreams(), account.streams());
                checkUsage(
                        result,
                        args,
                        "consumers",
                        "consumers",
                        "",
                        account.limits().maxConsumers(),
                        account.consumers());
                if (args.isTrue("replicas")) {
                    AssetChecks.checkReplicas(result, args, api.listStreams("").streams());
                }
            } catch (CommandException e) {
                throw e.withContext("JetStream not available");
            }
        });
    }

    /**
     * Checks the account's usage of one resource against its limit. The thresholds are percentages of the limit;
     * setting either to -1 disables both.
     */
    private static void checkUsage(
            CheckResult result,
            ParsedArgs args,
            String resource,
            String flagPrefix,
            String unit,
            long limit,
            long used) {
        long warning = args.number(flagPrefix + "-warn");
        long critical = args.number(flagPrefix + "-critical");
        int percent = limit > 0 ? (int) ((double) used / limit * 100) : 0;
        result.addMetric(resource, used, unit, "JetStream " + resource + " resource usage");
        result.addMetric(
                resource + "_pct",
                percent,
                Math.max(0, warning),
                Math.max(0, critical),
                "%",
                "JetStream " + resource + " resource usage in percent");
        if (warning != -1 && critical != -1 && warning >= critical) {
            result.critical(resource + ": invalid thresholds");
        } else if (percent > 100) {
            result.critical(resource + ": exceed server limits");
        } else if (warning >= 0 && critical >= 0 && percent > critical) {
            result.critical(percent + "% " + resource);
        } else if (warning >= 0 && critical >= 0 && percent > warning) {
            result.warn(percent + "% " + resource);
        }
    }

    // ---- server

    static int checkServer(CliSession session) throws CommandException {
        ParsedArgs args = session.args();
        String name = args.string("name");
        return CheckRunner.run(session, "server", name, result -> {
            connect(session);
            ServerVariables server;
            try {
                server = new SystemClient(session).varzByName(name);
            } catch (CommandException e) {
                throw e.withContext("varz failed");
            }
            checkRequiredFeature(result, args, "js-required", server.jetStreamConfig() != null, "JetStream", "enabled");
            checkRequiredFeature(result, args, "tls-required", false, "TLS", "required");
            checkRequiredFeature(result, args, "auth-required", server.authRequired(), "Authentication", "required");
            if (args.durationNanos("tls-cert-warn") > 0 || args.durationNanos("tls-cert-crit") > 0) {
                throw CommandException.of("TLS certificate expiry thresholds configured but no TLS certificates found");
            }
            checkUptime(result, args, Duration.between(server.start(), server.now()));
            checkLoad(result, args, server);
        });
    }

    private static void checkRequiredFeature(
            CheckResult result, ParsedArgs args, String flag, boolean present, String feature, String state) {
        if (args.isTrue(flag) && present) {
            result.ok(feature + " " + state);
        } else if (args.isTrue(flag)) {
            result.critical(feature + " not " + state);
        }
    }

    private static void checkUptime(CheckResult result, ParsedArgs args, Duration uptime) throws CommandException {
        long warning = args.durationNanos("uptime-warn");
        long critical = args.durationNanos("uptime-critical");
        if (critical > warning) {
            throw CommandException.of("Up invalid thresholds");
        }
        String text = "Up " + Humanize.duration(CliStyle.MODERN, uptime.toNanos());
        if (warning > 0 || critical > 0) {
            if (uptime.toNanos() <= critical) {
                result.critical(text);
            } else if (uptime.toNanos() <= warning) {
                result.warn(text);
            } else {
                result.ok(text);
            }
        }
        result.addMetric(
                "uptime",
                CheckRunner.toSeconds(uptime.toNanos()),
                CheckRunner.toSeconds(warning),
                CheckRunner.toSeconds(critical),
                "s",
                "NATS Server uptime in seconds");
    }

    private static void checkLoad(CheckResult result, ParsedArgs args, ServerVariables server) {
        LoadMetric cpu = new LoadMetric("CPU", "cpu", server.process().cpu(), false);
        LoadMetric memory = new LoadMetric("Memory", "mem", server.process().mem(), false);
        LoadMetric connections =
                new LoadMetric("Connections", "conn", server.counters().connections(), true);
        LoadMetric subscriptions =
                new LoadMetric("Subscriptions", "subs", server.counters().subscriptions(), true);
        cpu.addMetric(result, args, "cpu", "%", "NATS Server CPU usage in percentage");
        memory.addMetric(result, args, "mem", "", "NATS Server memory usage in bytes");
        connections.addMetric(result, args, "connections", "", "Active connections");
        subscriptions.addMetric(result, args, "subscriptions", "", "Active subscriptions");
        List.of(cpu, memory, connections, subscriptions).forEach(metric -> metric.checkThresholds(result, args));
    }

    /**
     * A server load metric with warning and critical thresholds.
     *
     * @param flagPrefix start of the names of the threshold flags, such as {@code cpu} for {@code --cpu-warn}
     * @param invertible whether a critical threshold below the warning threshold turns both into lower bounds
     */
    private record LoadMetric(String name, String flagPrefix, double value, boolean invertible) {
        void addMetric(CheckResult result, ParsedArgs args, String metric, String unit, String help) {
            double warning = (double) args.number(flagPrefix + "-warn");
            double critical = (double) args.number(flagPrefix + "-critical");
            result.addMetric(metric, value, warning, critical, unit, help);
        }

        void checkThresholds(CheckResult result, ParsedArgs args) {
            long warning = args.number(flagPrefix + "-warn");
            long critical = args.number(flagPrefix + "-critical");
            boolean inverted = critical < warning;
            String text = name + " " + Humanize.fixedDecimals(value, 2);
            if (warning == 0 && critical == 0) {
                return;
            }
            if (inverted && !invertible) {
                result.critical(name + " invalid thresholds");
            } else if (inverted ? value <= critical : value >= critical) {
                result.critical(text);
            } else if (inverted ? value <= warning : value >= warning) {
                result.warn(text);
            } else {
                result.ok(text);
            }
        }
    }
}
