package wavetank.sim.natscli.pubsub;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import wavetank.sim.json.natscli.EventMessage;
import wavetank.sim.natscli.format.FixedLabelBlock;
import wavetank.sim.natscli.format.Humanize;

/**
 * Formats an event for {@code nats events}, either as one line or as a block that starts with a blank line. Times are
 * always UTC. The caller appends the final newline.
 */
final class EventFormatter {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private static final String JETSTREAM_SCHEMA_PREFIX = "io.nats.jetstream.advisory.v1.";
    private static final String SERVER_SCHEMA_PREFIX = "io.nats.server.advisory.v1.";

    /** Label widths, in columns, of the different blocks. */
    private static final int DEFAULT_LABEL_WIDTH = 14;

    private static final int MESSAGE_LABEL_WIDTH = 18;
    private static final int REPLICA_LABEL_WIDTH = 17;
    private static final int AUDIT_LABEL_WIDTH = 12;
    private static final int AUDIT_CLIENT_LABEL_WIDTH = 26;
    private static final int CONNECT_LABEL_WIDTH = 9;
    private static final int DISCONNECT_LABEL_WIDTH = 10;
    private static final int CLIENT_LABEL_WIDTH = 19;
    private static final int STATS_LABEL_WIDTH = 21;
    private static final String AUDIT_BODY_INDENT = " ".repeat(10);

    private EventFormatter() {}

    // ---- short format

    /**
     * Formats an event as one line, such as {@code 06:13:15 [RAFT] Stream ORDERS elected n1-c1 of 3 peers}. Returns
     * empty for an unknown event type.
     */
    static Optional<String> formatShort(EventMessage event) {
        String text = shortText(event);
        return text.isEmpty() ? Optional.empty() : Optional.of(TIME.format(event.time()) + " " + text);
    }

    private static String shortText(EventMessage e) {
        String stream = e.string("stream");
        String consumer = stream + " > " + e.string("consumer");
        int peers = e.objects("replicas").size();
        return switch (kind(e)) {
            case "stream_leader_elected" ->
                "[RAFT] Stream " + stream + " elected " + e.string("leader") + " of " + peers + " peers";
            case "consumer_leader_elected" ->
                "[RAFT] Consumer " + consumer + " elected " + e.string("leader") + " of " + peers + " peers";
            case "domain_leader_elected" ->
                "[RAFT] Domain leader elected " + e.string("leader") + " in cluster " + e.string("cluster")
                        + " leader of " + peers + " peers";
            case "stream_quorum_lost" -> "[RAFT] Stream " + stream + " lost quorum of " + peers + " peers";
            case "consumer_quorum_lost" -> "[RAFT] Consumer " + consumer + " lost quorum of " + peers + " peers";
            case "stream_action" -> "[Stream " + action(e) + "] " + stream;
            case "consumer_action" -> "[Consumer " + action(e) + "] " + consumer;
            case "consumer_pause" ->
                "[Consumer Pause] Consumer: " + consumer + " Paused: " + e.bool("paused")
                        + (e.bool("paused") ? " until " + Humanize.goTime(e.time("pause_until")) : "");
            case "max_deliver" -> "[JS Max Deliveries] " + describeMessage(e);
            case "nak" -> "[JS Delivery NAKed] " + describeMessage(e);
            case "terminated" ->
                "[JS Delivery Terminated] " + describeMessage(e) + wrapIfNotEmpty(": ", e.string("reason"));
            case "server_removed" -> "[Server Removed] " + describeServer(e) + " was removed";
            case "server_out_of_space" -> "[Out of Space] " + describeServer(e) + " ran out of disk space";
            case "api_limit_reached" ->
                "[JS API Limit] " + e.string("server") + " "
                        + (e.string("domain").isEmpty() ? "" : "in domain " + e.string("domain") + " ") + "discarded "
                        + Humanize.commas(e.number("dropped")) + " messages";
            case "api_audit" ->
                "[JS API] " + e.string("subject") + wrapIfNotEmpty(" ", e.string("client", "user"), " @")
                        + wrapIfNotEmpty(" ", e.string("client", "acc"));
            case "client_connect" -> "[Connection] " + describeClient(e);
            case "client_disconnect" -> "[Disconnection] " + describeClient(e) + ": " + e.string("reason");
            default -> "";
        };
    }

    /** Returns the last segment of the schema name, or an empty string for an unsupported schema. */
    private static String kind(EventMessage event) {
        String type = event.type();
        return type.startsWith(JETSTREAM_SCHEMA_PREFIX) || type.startsWith(SERVER_SCHEMA_PREFIX)
                ? type.substring(type.lastIndexOf('.') + 1)
                : "";
    }

    private static String action(EventMessage event) {
        String action = event.string("action");
        return action.isEmpty() ? "" : action.substring(0, 1).toUpperCase(Locale.ROOT) + action.substring(1);
    }

    private static String describeMessage(EventMessage e) {
        return e.string("stream") + " (" + e.number("stream_seq") + ") > " + e.string("consumer") + ": "
                + e.number("deliveries") + " deliveries";
    }

    private static String describeServer(EventMessage e) {
        return e.string("server") + " (" + e.string("server_id") + ")"
                + wrapIfNotEmpty(" in cluster ", e.string("cluster"));
    }

    private static String describeClient(EventMessage e) {
        return wrapIfNotEmpty("user: ", e.string("client", "user")) + " cid: " + e.number("client", "id")
                + " in account " + e.string("client", "acc");
    }

    /** Returns the prefix and the text, or an empty string if the text is empty. */
    private static String wrapIfNotEmpty(String prefix, String text) {
        return wrapIfNotEmpty(prefix, text, "");
    }

    private static String wrapIfNotEmpty(String prefix, String text, String suffix) {
        return text.isEmpty() ? "" : prefix + text + suffix;
    }

    // ---- long format

    /** Formats all details of an event. Returns empty for an unknown event type. */
    static Optional<String> formatLong(EventMessage event) {
        FixedLabelBlock lines = new FixedLabelBlock(DEFAULT_LABEL_WIDTH);
        lines.line("").line("[" + TIME.format(event.time()) + "] [" + event.id() + "] " + title(event));
        return switch (kind(event)) {
            case "stream_leader_elected",
                    "consumer_leader_elected",
                    "domain_leader_elected",
                    "stream_quorum_lost",
                    "consumer_quorum_lost" -> Optional.of(formatRaftEvent(event, lines.line("")));
            case "stream_action", "consumer_action" ->
                Optional.of(stripFinalNewline(
                        addStreamAndConsumerRows(event, lines.line("")).render()));
            case "consumer_pause" -> Optional.of(formatPause(event, lines.line("")));
            case "max_deliver", "nak", "terminated" -> Optional.of(formatMessageEvent(event, lines.line("")));
            case "server_removed", "server_out_of_space" -> Optional.of(formatServerEvent(event, lines.line("")));
            case "api_limit_reached" ->
                Optional.of(stripFinalNewline(lines.line("")
                        .labelWidth(MESSAGE_LABEL_WIDTH)
                        .row("Dropped", Long.toString(event.number("dropped")))
                        .row("Domain", event.string("domain"))
                        .render()));
            case "api_audit" -> Optional.of(formatAudit(event, lines.line("")));
            case "client_connect" -> Optional.of(formatConnect(event, lines.line("")));
            case "client_disconnect" -> Optional.of(formatDisconnect(event, lines));
            default -> Optional.empty();
        };
    }

    private static String title(EventMessage event) {
        return switch (kind(event)) {
            case "stream_leader_elected" -> "Stream Leader Election";
            case "consumer_leader_elected" -> "Consumer Leader Election";
            case "domain_leader_elected" -> "Domain Leader Election";
            case "stream_quorum_lost" -> "Stream Quorum Lost";
            case "consumer_quorum_lost" -> "Consumer Quorum Lost";
            case "stream_action" -> "Stream " + action(event) + " Action";
            case "consumer_action" -> "Consumer " + action(event) + " Action";
            case "consumer_pause" -> "Consumer Pause";
            case "max_deliver" -> "Delivery Attempts Exceeded";
            case "nak" -> "Delivery NAKed";
            case "terminated" -> "Delivery Terminated";
            case "server_removed" -> "Server Removed";
            case "server_out_of_space" -> "Out of Disk Space";
            case "api_limit_reached" -> "API Limit Reached";
            case "api_audit" -> "JetStream API Access";
            case "client_connect" -> "Client Connection";
            case "client_disconnect" -> "Client Disconnection";
            default -> "";
        };
    }

    /** Removes the final newline, which the real CLI omits for some event types. */
    private static String stripFinalNewline(String block) {
        return block.substring(0, block.length() - 1);
    }

    private static FixedLabelBlock addStreamAndConsumerRows(EventMessage e, FixedLabelBlock lines) {
        return lines.rowIfNotEmpty("Stream", e.string("stream")).rowIfNotEmpty("Consumer", e.string("consumer"));
    }

    private static String formatRaftEvent(EventMessage e, FixedLabelBlock lines) {
        addStreamAndConsumerRows(e, lines)
                .rowIf(!kind(e).endsWith("quorum_lost"), "Leader", e.string("leader"))
                .rowIfNotEmpty("Cluster", e.string("cluster"))
                .rowIf(kind(e).startsWith("domain") && !e.string("domain").isEmpty(), "Domain", e.string("domain"))
                .line("      Replicas:")
                .labelWidth(REPLICA_LABEL_WIDTH);
        for (EventMessage replica : e.objects("replicas")) {
            lines.line("")
                    .row("Name", replica.string("name"))
                    .row("Current", Boolean.toString(replica.bool("current")))
                    .row("Active", Humanize.goDuration(replica.number("active")));
        }
        return lines.line("").render();
    }

    private static String formatPause(EventMessage e, FixedLabelBlock lines) {
        return addStreamAndConsumerRows(e, lines)
                .row("Paused", Boolean.toString(e.bool("paused")))
                .rowIf(e.bool("paused"), "Until", Humanize.goTime(e.time("pause_until")))
                .rowIfNotEmpty("Domain", e.string("domain"))
                .render();
    }

    private static String formatMessageEvent(EventMessage e, FixedLabelBlock lines) {
        lines.labelWidth(MESSAGE_LABEL_WIDTH)
                .row("Consumer", e.string("stream") + " > " + e.string("consumer"))
                .row("Stream Sequence", Long.toString(e.number("stream_seq")))
                .row("Deliveries", Long.toString(e.number("deliveries")));
        return switch (kind(e)) {
            case "nak" ->
                stripFinalNewline(lines.row("Domain", e.string("domain")).render());
            case "terminated" ->
                lines.rowIfNotEmpty("Reason", e.string("reason")).render();
            default -> stripFinalNewline(lines.render());
        };
    }

    private static String formatServerEvent(EventMessage e, FixedLabelBlock lines) {
        boolean removed = kind(e).equals("server_removed");
        return lines.row("Server", e.string("server") + " - " + e.string("server_id"))
                .row("Cluster", e.string("cluster"))
                .rowIfNotEmpty(removed ? "Domain" : "Stream", e.string(removed ? "domain" : "stream"))
                .render();
    }

    private static String formatAudit(EventMessage e, FixedLabelBlock lines) {
        String user = e.string("client", "user");
        String request = e.string("request");
        lines.labelWidth(AUDIT_LABEL_WIDTH)
                .row("Server", e.string("server"))
                .row("Subject", e.string("subject"))
                .line("      Client:")
                .labelWidth(AUDIT_CLIENT_LABEL_WIDTH)
                .rowIf(!user.isEmpty(), "User", user + " Account: " + e.string("client", "acc"))
                .row("Host", e.string("client", "host"))
                .row("ID", Long.toString(e.number("client", "id")))
                .rowIfNotEmpty("Name", e.string("client", "name"))
                .row("Library Version", formatClientLibrary(e))
                .line("")
                .line("    Request:")
                .line("")
                .line(AUDIT_BODY_INDENT
                        + (request.isEmpty() ? "Empty Request" : request.replace("\n", "\n" + AUDIT_BODY_INDENT)))
                .line("")
                .line("    Response:")
                .line("");
        return lines.render() + AUDIT_BODY_INDENT + e.string("response").replace("\n", "\n" + AUDIT_BODY_INDENT);
    }

    private static String formatClientLibrary(EventMessage e) {
        String language = e.string("client", "lang");
        return e.string("client", "ver") + "  Language: " + (language.isEmpty() ? "Unknown" : language);
    }

    private static String formatConnect(EventMessage e, FixedLabelBlock lines) {
        lines.labelWidth(CONNECT_LABEL_WIDTH)
                .row("Server", e.string("server", "name"))
                .rowIfNotEmpty("Cluster", e.string("server", "cluster"));
        return addClientDetails(e, lines).render();
    }

    private static String formatDisconnect(EventMessage e, FixedLabelBlock lines) {
        lines.labelWidth(DISCONNECT_LABEL_WIDTH);
        if (!e.string("reason").isEmpty()) {
            lines.line("").row("Reason", e.string("reason"));
        } else {
            lines.line("");
        }
        lines.row("Server", e.string("server", "name")).rowIfNotEmpty("Cluster", e.string("server", "cluster"));
        addClientDetails(e, lines)
                .line("")
                .line("   Stats:")
                .labelWidth(STATS_LABEL_WIDTH)
                .row("RTT", Humanize.goDuration(e.number("client", "rtt")))
                .row("Client Received", formatTraffic(e, "received"))
                .row("Client Published", formatTraffic(e, "sent"));
        return stripFinalNewline(lines.render());
    }

    private static String formatTraffic(EventMessage e, String direction) {
        return e.number(direction, "msgs") + " messages (" + Humanize.bytes(e.number(direction, "bytes")) + ")";
    }

    private static FixedLabelBlock addClientDetails(EventMessage e, FixedLabelBlock lines) {
        return lines.line("")
                .line("   Client:")
                .labelWidth(CLIENT_LABEL_WIDTH)
                .row("ID", Long.toString(e.number("client", "id")))
                .rowIfNotEmpty("User", e.string("client", "user"))
                .rowIfNotEmpty("Name", e.string("client", "name"))
                .row("Account", e.string("client", "acc"))
                .row("Library Version", formatClientLibrary(e))
                .rowIfNotEmpty("Host", e.string("client", "host"))
                .rowIfNotEmpty("Client Kind", e.string("client", "kind"))
                .rowIfNotEmpty("Client Type", e.string("client", "client_type"));
    }
}
