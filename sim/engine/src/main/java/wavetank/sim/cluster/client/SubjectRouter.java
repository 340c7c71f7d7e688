package wavetank.sim.cluster.client;

import it.unimi.dsi.fastutil.longs.Long2ObjectLinkedOpenHashMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.AuditedRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.ClientSession;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.env.ApiCall;
import wavetank.core.stream.PublishRequest;
import wavetank.sim.cluster.SimCluster;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.cluster.transport.ServiceMessageFilter;
import wavetank.sim.json.RequestReader;
import wavetank.sim.json.ResponseWriter;
import wavetank.sim.wire.HeaderBlock;

/** Routes client messages by subject to subscribers, streams and services, and routes responses back to clients. */
public final class SubjectRouter {
    public static final String SYSTEM_ACCOUNT = "$SYS";

    private static final String API = "$JS.API.";
    private static final String SYSTEM = "$SYS.REQ.";
    private static final String REQUIRED_LEVEL = "Nats-Required-Api-Level";
    private static final String LOCALHOST = "127.0.0.1";

    private static final String ACCOUNT_PLACEHOLDER = "<account>";

    /** System services that every account imports, mapped to their subjects in the system account. Never iterated. */
    private static final Map<String, String> IMPORTS = Map.of(
            "$SYS.REQ.ACCOUNT.PING.CONNZ", "$SYS.REQ.ACCOUNT." + ACCOUNT_PLACEHOLDER + ".CONNZ",
            "$SYS.REQ.SERVER.PING.CONNZ", "$SYS.REQ.ACCOUNT." + ACCOUNT_PLACEHOLDER + ".CONNZ",
            "$SYS.REQ.ACCOUNT.PING.STATZ", "$SYS.REQ.ACCOUNT." + ACCOUNT_PLACEHOLDER + ".STATZ");

    private final SimCluster cluster;
    private final AssetRequestRouter assets;
    private final MessageTracer tracer;
    private final Long2ObjectLinkedOpenHashMap<SimClient> clients = new Long2ObjectLinkedOpenHashMap<>();
    private final ResponseMappings responseMappings = new ResponseMappings();
    private long lastId;

    public SubjectRouter(SimCluster cluster) {
        this.cluster = cluster;
        this.assets = new AssetRequestRouter(cluster, this);
        this.tracer = new MessageTracer(cluster, this);
    }

    /** Returns a new connection id, unique across the cluster. */
    public long nextConnectionId() {
        return ++lastId;
    }

    public SimClient connect(long id, int server, String account, String user, ClientLibrary library) {
        SimClient client = new SimClient(id, cluster, server, account, user, library);
        clients.put(client.id(), client);
        return client;
    }

    /** Stops routing messages to the client. */
    public void removeClient(SimClient client) {
        clients.remove(client.id());
    }

    /** Disconnects all clients of the server. */
    public void disconnectClientsOf(int server) {
        List<SimClient> affected = new ArrayList<>();
        for (SimClient client : clients.values()) {
            if (client.server() == server) {
                affected.add(client);
            }
        }
        for (SimClient client : affected) {
            clients.remove(client.id());
            client.onDisconnected();
        }
    }

    // ---- from clients

    /** Routes a message that has reached the client's server. */
    void onClientMessage(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        client.countInbound(headers.size() + payload.size());
        if (TracedMessage.isTraceRequested(headers)) {
            trace(client, subject, headers, payload, reply);
            return;
        }
        if (hasEmptyToken(subject)) {
            sendNoResponders(client, reply);
            return;
        }
        boolean routed = routeToHandler(client, subject, headers, payload, reply);
        if (isOrdinarySubject(subject)
                && cluster.interestTable(client.server()).hasInterest(client.account(), subject)) {
            String replySubject = reply.isNone() ? "" : client.replySubject(reply);
            routed |= routeToSubscribers(client.server(), client.account(), subject, replySubject, headers, payload);
        }
        if (!routed) {
            sendNoResponders(client, reply);
        }
    }

    private void trace(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        String replySubject = reply.isNone() ? "" : client.replySubject(reply);
        RoutedMessage message = RoutedMessage.of(subject, replySubject, HeaderBlock.write(headers), payload.toBytes());
        if (!tracer.route(client, null, new TracedMessage(client.account(), message, headers, reply))) {
            sendNoResponders(client, reply);
        }
    }

    /**
     * Routes a message of a protocol client that has reached its server.
     *
     * @return whether the subject has interest
     */
    public boolean onSocketMessage(ProtocolClient client, RoutedMessage message) {
        Headers headers = HeaderBlock.parse(message.headerBlock());
        boolean isTraced = TracedMessage.isTraceRequested(headers);
        if (hasEmptyToken(message.subject()) && !isTraced) {
            return false;
        }
        SimClient identity = client.identity();
        String account = identity.account();
        boolean routed = !isTraced && cluster.interestTable(identity.server()).publish(client, account, message);
        Inbox reply =
                message.reply().isEmpty() ? Inbox.NONE : subjectInbox(identity.server(), account, message.reply());
        Payload payload = Payload.of(message.body());
        cluster.clientTransport().notifyRequestSent(identity, message.subject(), headers, payload, reply);
        return isTraced
                ? tracer.route(identity, client, new TracedMessage(account, message, headers, reply))
                : routeToHandler(identity, message.subject(), headers, payload, reply) || routed;
    }

    /** Returns an inbox that addresses a subject in an account. */
    public Inbox subjectInbox(int server, String account, String subject) {
        return new Inbox(server, cluster.accounts().headMap(account).size(), ++lastId, subject);
    }

    /** Returns whether the subject has an empty token. Such a subject matches no subscription, not even a wildcard. */
    static boolean hasEmptyToken(String subject) {
        return subject.endsWith(".") || subject.startsWith(".") || subject.contains("..");
    }

    /** Returns whether the subject belongs to no system or JetStream service. */
    static boolean isOrdinarySubject(String subject) {
        return !subject.startsWith(SYSTEM) && !subject.startsWith(API) && !AssetRequestRouter.handles(subject);
    }

    /** Routes to a service, stream or consumer, and returns whether one has interest. */
    boolean routeToHandler(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        if (subject.startsWith(SYSTEM)) {
            return routeToSystemService(client, subject, headers, payload, reply);
        } else if (AssetRequestRouter.handles(subject)) {
            return assets.route(client, subject, headers, payload, reply);
        } else if (subject.startsWith(API)) {
            broadcastApiRequest(client, subject, headers, payload, reply);
            return true;
        }
        return routeToStreams(
                client.server(), client.account(), subject, new PublishRequest(subject, headers, payload, reply));
    }

    /** Routes to a service of the system account. Other accounts reach only the few services that they import. */
    private boolean routeToSystemService(
            SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        boolean system = client.account().equals(SYSTEM_ACCOUNT);
        String serviceSubject = system ? subject : importedSubject(client, subject);
        SimServer listener = serviceSubject.isEmpty() ? null : findReachable(client, s -> s.hasService(serviceSubject));
        if (listener == null) {
            return false;
        }
        ApiRequest request = RequestReader.read(serviceSubject, payload);
        ApiCall call = new ApiCall(
                serviceSubject, request, clientInfo(client), true, client.server(), reply, headers.get(REQUIRED_LEVEL));
        for (SimServer server : cluster.servers()) {
            sendRequest(server, call);
        }
        return true;
    }

    /**
     * Returns the system account subject to which the client's account maps this subject, or an empty string if it is
     * not imported.
     */
    static String importedSubject(SimClient client, String subject) {
        if (client.account().equals(SYSTEM_ACCOUNT) || AssetRequestRouter.handles(subject)) {
            return "";
        }
        return subject.startsWith(SYSTEM)
                ? IMPORTS.getOrDefault(subject, "").replace(ACCOUNT_PLACEHOLDER, client.account())
                : subject;
    }

    private void broadcastApiRequest(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        ApiCall call = newApiCall(client, subject, headers, payload, reply);
        responseMappings.add(call.reply());
        for (SimServer server : cluster.servers()) {
            sendRequest(server, call);
        }
    }

    /** Sends a request from the client's server to {@code server}. */
    void sendRequest(SimServer server, ApiCall call) {
        if (!cluster.linkFaults()
                .isDropped(ServiceMessageFilter.Kind.API_REQUEST, call.entryServer(), server.index())) {
            cluster.serverTransport().sendToServer(call.entryServer(), server.index(), s -> s.onApiRequest(call));
        }
    }

    ApiCall newApiCall(SimClient client, String subject, Headers headers, Payload payload, Inbox reply) {
        boolean system = client.account().equals(SYSTEM_ACCOUNT);
        ApiRequest request = RequestReader.read(subject, payload);
        ClientInfo info = clientInfo(client);
        Inbox audited = reply.isNone() || !subject.startsWith(API) || AssetRequestRouter.handles(subject)
                ? reply
                : reply.withAudit(new AuditedRequest(subject, payload, info));
        return new ApiCall(subject, request, info, system, client.server(), audited, headers.get(REQUIRED_LEVEL));
    }

    /** Returns the client information that its server attaches to requests. */
    public ClientInfo clientInfo(SimClient client) {
        String localCluster = cluster.servers().get(client.server()).cluster();
        List<String> otherClusters = new ArrayList<>();
        for (SimServer server : cluster.servers()) {
            if (!server.cluster().equals(localCluster) && !otherClusters.contains(server.cluster())) {
                otherClusters.add(server.cluster());
            }
        }
        ClientSession session = new ClientSession(
                client.id(),
                cluster.spec().wallClockAt(client.connectedAt()),
                LOCALHOST,
                client.library().name(),
                client.library().language(),
                client.library().version(),
                cluster.clientTransport().roundTripNanos(client),
                cluster.servers().get(client.server()).name());
        return new ClientInfo(client.account(), client.user(), localCluster, List.copyOf(otherClusters), session);
    }

    /**
     * Sends a message from server {@code from} to the streams that subscribe to {@code target}, and returns whether
     * there are any.
     */
    public boolean routeToStreams(int from, String account, String target, PublishRequest publish) {
        boolean routed = false;
        for (SimServer server : cluster.servers()) {
            JetStreamServer process = reachableProcess(from, server);
            if (process != null && process.hasInterest(account, target)) {
                routed = true;
                if (!cluster.linkFaults().isDropped(ServiceMessageFilter.Kind.PUBLISH, from, server.index())) {
                    cluster.serverTransport()
                            .sendToServer(
                                    from, server.index(), publish.size(), s -> s.onPublish(account, target, publish));
                }
            }
        }
        return routed;
    }

    /** Returns whether a reachable stream subscribes to the subject. */
    public boolean hasStreamInterest(int from, String account, String subject) {
        return anyReachable(from, server -> server.hasInterest(account, subject));
    }

    /** Returns whether a reachable stream has exactly this subject in its configuration. */
    public boolean hasExactStreamInterest(int from, String account, String subject) {
        return anyReachable(from, server -> server.hasLiteralInterest(account, subject));
    }

    private boolean anyReachable(int from, ServerPredicate predicate) {
        for (SimServer server : cluster.servers()) {
            JetStreamServer process = reachableProcess(from, server);
            if (process != null && predicate.test(process)) {
                return true;
            }
        }
        return false;
    }

    /** Publishes to all subscribers and returns whether there are any. */
    public boolean routeToSubscribers(
            int from, String account, String subject, String reply, Headers headers, Payload payload) {
        InterestTable interest = cluster.interestTable(from);
        return interest.hasInterest(account, subject)
                && interest.publish(
                        null, account, RoutedMessage.of(subject, subject, reply, headers, payload.toBytes()));
    }

    interface ServerPredicate {
        boolean test(JetStreamServer server);
    }

    /** Returns the first server reachable from the client's server that matches the predicate, or null. */
    @Nullable
    SimServer findReachable(SimClient client, ServerPredicate predicate) {
        return findReachable(client.server(), predicate);
    }

    @Nullable
    SimServer findReachable(int from, ServerPredicate predicate) {
        List<SimServer> matches = allReachable(from, predicate);
        return matches.isEmpty() ? null : matches.get(0);
    }

    List<SimServer> allReachable(int from, ServerPredicate predicate) {
        List<SimServer> matches = new ArrayList<>();
        for (SimServer server : cluster.servers()) {
            JetStreamServer process = reachableProcess(from, server);
            if (process != null && predicate.test(process)) {
                matches.add(server);
            }
        }
        return matches;
    }

    /** Returns the process on {@code server}, or null if none runs or {@code from} has no route to it. */
    private @Nullable JetStreamServer reachableProcess(int from, SimServer server) {
        boolean connected = server.index() == from || cluster.links().isConnected(from, server.index());
        return connected ? server.serverOrNull() : null;
    }

    private void sendNoResponders(SimClient client, Inbox reply) {
        if (!reply.isNone()) {
            cluster.clientTransport().sendToClient(client, () -> client.onNoResponders(reply.request()));
        }
    }

    // ---- to clients

    /** Publishes a server's response to a reply subject. */
    public void publish(int from, Inbox to, ApiResponse response) {
        if (!responseMappings.consume(to)) {
            return;
        }
        byte[] body = encode(response).toBytes();
        publish(from, to, RoutedMessage.of(to.subject(), to.subject(), "", Headers.NONE, body));
        assets.onStreamResponse(from, to);
    }

    /** Encodes a response. A success without a type has an empty body. */
    private static Payload encode(ApiResponse response) {
        boolean isEmpty = response instanceof ApiResponse.Success success
                && success.type().isEmpty();
        return isEmpty ? Payload.EMPTY : ResponseWriter.write(response);
    }

    /** Publishes a consumer's message to a subject and returns whether the subject has interest. */
    public boolean publish(int from, Inbox to, Delivery d) {
        String subject = d.isStatus() ? to.subject() : d.subject();
        return publish(
                from,
                to,
                RoutedMessage.of(
                        to.subject(),
                        subject,
                        d.reply(),
                        d.headers(),
                        d.payload().toBytes()));
    }

    private boolean publish(int from, Inbox to, RoutedMessage message) {
        String account = accountOf(to);
        boolean routed = cluster.interestTable(from).publish(null, account, message);
        return (hasStreamInterest(from, account, message.target()) && storeInStreams(from, account, message)) || routed;
    }

    /**
     * Passes a message to the streams that subscribe to its target. They store it under its original subject, and store
     * a status message without its code and description (NATS {@code processInboundJetStreamMsg}).
     */
    private boolean storeInStreams(int from, String account, RoutedMessage message) {
        Inbox reply = message.reply().isEmpty() ? Inbox.NONE : subjectInbox(from, account, message.reply());
        boolean isStatus = message.subject().equals(message.target());
        Headers headers = isStatus ? message.headers().without("Status").without("Description") : message.headers();
        return routeToStreams(
                from,
                account,
                message.target(),
                new PublishRequest(message.subject(), headers, Payload.of(message.body()), reply));
    }

    /** Returns whether the client that owns the inbox is still connected. */
    public boolean isConnected(Inbox inbox) {
        return clients.containsKey(inbox.client());
    }

    /** Returns the account of the inbox, or an empty string if its client has disconnected. */
    public String accountOf(Inbox inbox) {
        if (inbox.isSubject()) {
            return List.copyOf(cluster.accounts().keySet()).get((int) inbox.client());
        }
        SimClient client = clients.get(inbox.client());
        return client == null ? "" : client.account();
    }

    /** Delivers a response that has reached the client's server. */
    public void deliverResponse(int from, Inbox to, ApiResponse response) {
        SimClient client = clients.get(to.client());
        if (client != null && responseMappings.consume(to)) {
            Payload payload = encode(response);
            client.countOutbound(payload.size());
            cluster.clientTransport().sendToClient(client, to.request(), from, response, payload);
            copyToSubscribers(client, client.replySubject(to), payload);
        }
    }

    /** Copies a response to other subscribers of the reply subject in the client's account. */
    private void copyToSubscribers(SimClient client, String subject, Payload payload) {
        InterestTable interest = cluster.interestTable(client.server());
        if (interest.hasInterest(client.account(), subject)) {
            RoutedMessage response = RoutedMessage.of(subject, subject, "", Headers.NONE, payload.toBytes());
            interest.publish(null, client.account(), response);
        }
    }

    /** Delivers a consumer's message that has reached the client's server. */
    public void deliver(int from, Inbox to, Delivery delivery) {
        SimClient client = clients.get(to.client());
        if (client != null) {
            Headers headers = delivery.headers();
            int block = delivery.isStatus() ? HeaderBlock.write(headers).length : headers.size();
            client.countOutbound(block + delivery.payload().size());
            cluster.clientTransport().sendToClient(client, to.request(), from, delivery);
        }
    }
}
