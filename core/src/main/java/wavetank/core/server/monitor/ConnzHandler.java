package wavetank.core.server.monitor;

import static wavetank.core.kernel.Micros.NANOS_PER_MICRO;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Page;
import wavetank.core.api.monitor.ConnectionList;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.core.server.env.ServerSockets;

/** Handler for CONNZ: the open and closed client connections of this server. */
final class ConnzHandler {
    private static final int DEFAULT_LIMIT = 1_024;
    private static final int OPEN = 0;
    private static final int CLOSED = 1;
    private static final int ALL = 2;

    /** Close time that marks a connection as open, so that open and closed connections can be sorted in one list. */
    private static final long STILL_OPEN = -1;

    private static final String LOOPBACK_ADDRESS = "127.0.0.1";

    private final ServerStatus status;

    ConnzHandler(ServerStatus status) {
        this.status = status;
    }

    /** Returns an error message if the options are invalid or conflict, otherwise null. */
    @Nullable
    String validate(MonitorOptions.Connz options) {
        String sort = options.sort();
        if (!sort.isEmpty() && comparator(sort) == null) {
            return "invalid sorting option: " + sort;
        }
        if ((sort.equals("stop") || sort.equals("reason")) && options.state() != CLOSED) {
            return "sort by " + sort + " only valid on closed connections";
        }
        boolean bySubject =
                !options.filterSubject().isEmpty() && !options.filterSubject().equals(">");
        return bySubject && options.account().isEmpty() ? "filter by subject only valid with account filtering" : null;
    }

    ConnectionList connections(MonitorOptions.Connz options) {
        List<ServerSockets.ClosedClient> matching = new ArrayList<>();
        if (options.state() == OPEN || options.state() == ALL) {
            for (ServerSockets.Client client : status.sockets().clients()) {
                if (matches(client, options) && subscribesTo(client, options.filterSubject())) {
                    matching.add(new ServerSockets.ClosedClient(client, STILL_OPEN, ""));
                }
            }
        }
        if (options.state() == CLOSED || options.state() == ALL) {
            for (ServerSockets.ClosedClient closed : status.sockets().closedClients()) {
                if (matches(closed.client(), options)) {
                    matching.add(closed);
                }
            }
        }
        Comparator<ServerSockets.ClosedClient> order = comparator(options.sort());
        if (order != null) {
            matching.sort(order);
        }
        int offset = Math.max(0, options.offset());
        int requestedLimit = options.limit() <= 0 ? DEFAULT_LIMIT : options.limit();
        int limit = options.cid() > 0 ? 1 : requestedLimit;
        List<ConnectionList.Entry> entries = new ArrayList<>();
        for (ServerSockets.ClosedClient connection :
                Page.at(offset, matching.size(), limit).slice(matching)) {
            entries.add(entry(connection, options));
        }
        return new ConnectionList(
                status.spec().id(),
                status.wallTime(),
                entries.size(),
                matching.size(),
                offset,
                limit,
                List.copyOf(entries));
    }

    private static boolean matches(ServerSockets.Client client, MonitorOptions.Connz options) {
        return (options.cid() == 0 || options.cid() == client.id())
                && (options.account().isEmpty() || options.account().equals(client.account()))
                && (options.user().isEmpty() || options.user().equals(client.user()))
                && options.mqttClient().isEmpty();
    }

    private static boolean subscribesTo(ServerSockets.Client client, String filter) {
        return filter.isEmpty() || client.subscribesTo(filter);
    }

    /**
     * Returns the comparator for a sort option, or null if the option is unknown. Sorting by id, start time or reason
     * is ascending; most other options sort in descending order (NATS {@code SortOpt}).
     */
    private static @Nullable Comparator<ServerSockets.ClosedClient> comparator(String sort) {
        return switch (sort) {
            case "", "cid", "start", "pending" ->
                Comparator.comparingLong(connection -> connection.client().id());
            case "stop" ->
                Comparator.comparingLong(ServerSockets.ClosedClient::closedAt).reversed();
            case "reason" -> Comparator.comparing(ServerSockets.ClosedClient::reason);
            case "subs" -> descending(client -> client.subscriptions().size());
            case "msgs_to" -> descending(client -> client.out().msgs());
            case "msgs_from" -> descending(client -> client.in().msgs());
            case "bytes_to" -> descending(client -> client.out().bytes());
            case "bytes_from" -> descending(client -> client.in().bytes());
            case "last" -> descending(ServerSockets.Client::lastActivity);
            case "idle" -> descending(client -> -client.lastActivity());
            case "uptime" -> descending(client -> -client.connectedAt());
            case "rtt" -> descending(ServerSockets.Client::rttMicros);
            default -> null;
        };
    }

    private static Comparator<ServerSockets.ClosedClient> descending(ToLongFunction<ServerSockets.Client> key) {
        return Comparator.<ServerSockets.ClosedClient>comparingLong(connection -> key.applyAsLong(connection.client()))
                .reversed();
    }

    private ConnectionList.Entry entry(ServerSockets.ClosedClient connection, MonitorOptions.Connz options) {
        ServerSockets.Client client = connection.client();
        boolean isOpen = connection.closedAt() == STILL_OPEN;
        long end = isOpen ? status.now() : connection.closedAt();
        boolean includeSubjects = options.subscriptions() && !options.subscriptionsDetail();
        return new ConnectionList.Entry(
                client.id(),
                "Client",
                "nats",
                LOOPBACK_ADDRESS,
                client.port(),
                status.wallTimeAt(client.connectedAt()),
                status.wallTimeAt(client.lastActivity()),
                isOpen ? null : status.wallTimeAt(end),
                connection.reason(),
                client.rttMicros() * NANOS_PER_MICRO,
                (end - client.connectedAt()) * NANOS_PER_MICRO,
                (end - client.lastActivity()) * NANOS_PER_MICRO,
                0,
                client.in().msgs(),
                client.out().msgs(),
                client.in().bytes(),
                client.out().bytes(),
                client.subscriptions().size(),
                client.name(),
                client.lang(),
                client.version(),
                options.auth() ? client.user() : "",
                options.auth() ? client.account() : "",
                includeSubjects ? subjects(client) : List.of(),
                options.subscriptionsDetail() ? details(client, isOpen) : List.of(),
                options.auth() ? client.account() : "");
    }

    private static List<String> subjects(ServerSockets.Client client) {
        return client.subscriptions().stream()
                .map(ServerSockets.Subscription::subject)
                .toList();
    }

    /**
     * Returns a client's subscription details. They include the account only for a closed connection (NATS
     * {@code saveClosedClient}).
     */
    private static List<ConnectionList.Subscription> details(ServerSockets.Client client, boolean isOpen) {
        String account = isOpen ? "" : client.account();
        return client.subscriptions().stream()
                .map(subscription -> new ConnectionList.Subscription(
                        account,
                        account,
                        subscription.subject(),
                        subscription.queue(),
                        subscription.sid(),
                        subscription.msgs(),
                        subscription.max(),
                        client.id()))
                .toList();
    }
}
