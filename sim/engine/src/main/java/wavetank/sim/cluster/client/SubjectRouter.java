package wavetank.sim.cluster.client;

import java.util.ArrayList;
import java.util.List;
import wavetank.core.api.ApiErrors;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.Inbox;
import wavetank.core.api.Outbox;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.Delivery;
import wavetank.core.kernel.RandomSource;
import wavetank.core.stream.PublishRequest;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.cluster.transport.ServiceMessageFilter;
import wavetank.sim.json.ResponseWriter;
import wavetank.sim.loop.EventLoop;

/**
 * Routes every message by its subject: from clients to subscribers, stream leaders and services, and from servers back
 * to clients.
 *
 * <p>All client messages enter through {@link #route}. Servers send through {@link #respond}, {@link #deliver} and
 * {@link #publish}. Servers are identified by index.
 */
public final class SubjectRouter {

    private final ServerTransport servers;
    private final ClientRegistry clients;
    private final EventLoop loop;
    private final RandomSource random;

    /**
     * Account names in sorted order. An inbox created by {@link #subjectInbox} stores the index of its account in this
     * list in place of a client id.
     */
    private final List<String> accounts;

    private final List<InterestTable> interestTables = new ArrayList<>();
    private final StreamSubscriptions streams = new StreamSubscriptions();
    private final ResponseMappings responseMappings = new ResponseMappings();
    private final ServiceRequestRouter services;
    private final AssetRequestRouter assets;
    private final MessageTracer tracer;
    private ClientObserver observer = ClientObserver.NONE;

    public SubjectRouter(
            EventLoop loop,
            RandomSource random,
            ServerTransport servers,
            ClientRegistry clients,
            List<String> accounts) {
        this.loop = loop;
        this.random = random;
        this.servers = servers;
        this.clients = clients;
        this.accounts = List.copyOf(accounts);
        this.services = new ServiceRequestRouter(servers, clients, responseMappings);
        this.assets = new AssetRequestRouter(servers, services, random);
        this.tracer = new MessageTracer(loop, servers, this);
    }

    public void setObserver(ClientObserver newObserver) {
        observer = newObserver;
    }

    ClientObserver observer() {
        return observer;
    }

    // ---- interest

    /** Creates the interest table of a newly added server. */
    public void onServerAdded() {
        interestTables.add(new InterestTable(interestTables.size(), interestTables, servers, random));
    }

    /** Returns the client interest that the server knows of. */
    public InterestTable interestTable(int server) {
        return interestTables.get(server);
    }

    /** Removes all subscriptions of a server whose process has ended. */
    public void onProcessEnded(int server) {
        interestTable(server).clear();
        streams.removeServer(server);
    }

    /** Subscribes a stream leader on {@code server} to its subjects. */
    public void subscribeStream(int server, String account, List<String> subjects) {
        subjects.forEach(subject -> streams.subscribe(server, account, subject));
        notifyWatchers(server, account, subjects);
    }

    /** Removes subscriptions made with {@link #subscribeStream}. */
    public void unsubscribeStream(int server, String account, List<String> subjects) {
        subjects.forEach(subject -> streams.unsubscribe(server, account, subject));
        notifyWatchers(server, account, subjects);
    }

    private void notifyWatchers(int from, String account, List<String> subjects) {
        for (int server = 0; server < interestTables.size(); server++) {
            InterestTable table = interestTable(server);
            for (String subject : subjects) {
                Outbox.Interest interest = new Outbox.Interest(account, subject, "");
                if (table.isWatched(interest)) {
                    servers.send(
                            from, server, ServerTransport.SMALL_MESSAGE_BYTES, () -> table.notifyWatchers(interest));
                }
            }
        }
    }

    /** Returns whether a message from server {@code from} on the subject would reach a client or a stream. */
    public boolean hasInterest(int from, String account, String subject) {
        return interestTable(from).hasInterest(account, subject) || streamLeaders(from, account, subject) != 0;
    }

    /** Returns whether a reachable client or stream subscribes to exactly this subject and queue group. */
    public boolean hasExactInterest(int from, Outbox.Interest interest) {
        return interestTable(from).hasExactInterest(interest)
                || (interest.queue().isEmpty()
                        && filterReachable(from, streams.exactlyMatchingServers(interest.account(), interest.subject()))
                                != 0);
    }

    /** Returns the bit set of reachable servers on which a stream leader subscribes to the subject. */
    long streamLeaders(int from, String account, String subject) {
        return filterReachable(from, streams.matchingServers(account, subject));
    }

    private long filterReachable(int from, long candidates) {
        long reachable = 0;
        for (long remaining = candidates; remaining != 0; remaining &= remaining - 1) {
            if (servers.isReachable(from, Long.numberOfTrailingZeros(remaining))) {
                reachable |= Long.lowestOneBit(remaining);
            }
        }
        return reachable;
    }

    // ---- inboxes

    /** Returns an inbox that addresses a subject in an account. */
    public Inbox subjectInbox(int server, String account, String subject) {
        return new Inbox(server, accounts.indexOf(account), clients.nextId(), subject);
    }

    /** Returns whether the inbox's client is still connected, as known to server {@code from}. */
    public boolean isConnected(int from, Inbox to) {
        return clients.find(to.client()) != null && servers.isReachable(from, to.server());
    }

    /** Returns the account of the inbox, or an empty string if its client has disconnected. */
    private String accountOf(Inbox inbox) {
        if (inbox.hasSubject()) {
            return accounts.get((int) inbox.client());
        }
        SimClient client = clients.find(inbox.client());
        return client == null ? "" : client.account();
    }

    // ---- from clients

    /** Routes a message that has reached the client's server, and returns whether its subject has interest. */
    boolean route(ClientMessage message) {
        return TracedMessage.isTraceRequested(message.headers()) ? tracer.route(message) : routeUntraced(message);
    }

    boolean routeUntraced(ClientMessage message) {
        if (hasEmptyToken(message.subject())) {
            return false;
        }
        InterestTable table = interestTable(message.server());
        boolean hasSubscriber = table.hasInterest(message.account(), message.subject())
                && table.publish(message.sender(), message.account(), message.toRoutedMessage());
        return routeToServers(message) || hasSubscriber;
    }

    /** Returns whether the subject has an empty token. Such a subject matches no subscription, not even a wildcard. */
    static boolean hasEmptyToken(String subject) {
        return subject.endsWith(".") || subject.startsWith(".") || subject.contains("..");
    }

    /**
     * Routes the message to a consumer, service or stream, and returns whether any of them subscribes to its subject.
     */
    boolean routeToServers(ClientMessage message) {
        String subject = message.subject();
        if (AssetRequestRouter.handles(subject)) {
            return assets.route(message);
        } else if (ServiceRequestRouter.handles(subject)) {
            return services.route(message);
        }
        PublishRequest publish = new PublishRequest(subject, message.headers(), message.payload(), message.reply());
        return routeToStreams(message.server(), message.account(), subject, publish);
    }

    /** Sends a message to the stream leaders that subscribe to {@code target}, and returns whether there are any. */
    private boolean routeToStreams(int from, String account, String target, PublishRequest publish) {
        long leaders = streamLeaders(from, account, target);
        for (long remaining = leaders; remaining != 0; remaining &= remaining - 1) {
            int leader = Long.numberOfTrailingZeros(remaining);
            if (!servers.isDropped(ServiceMessageFilter.Kind.PUBLISH, from, leader)) {
                servers.sendToServer(
                        from, leader, publish.size(), server -> server.onPublish(account, target, publish));
            }
        }
        return leaders != 0;
    }

    // ---- to clients

    /** Sends a PubAck or an API response from a server to an inbox. */
    public void respond(int from, Inbox to, ApiResponse response) {
        if (servers.isCrashing(from)) {
            return;
        }
        observeResponse(from, to, response);
        if (to.isNone() || servers.isDropped(ServiceMessageFilter.Kind.of(response), from, to.server())) {
            return;
        }
        if (!to.hasSubject()) {
            servers.send(
                    from, to.server(), ServerTransport.SMALL_MESSAGE_BYTES, () -> respondToClient(from, to, response));
        } else if (responseMappings.consume(to)) {
            String account = accountOf(to);
            publishToInbox(
                    from,
                    account,
                    RoutedMessage.of(
                            to.subject(),
                            to.subject(),
                            "",
                            Headers.NONE,
                            encode(response).toBytes()));
            assets.onStreamResponse(from, account, to);
        }
    }

    private void observeResponse(int from, Inbox to, ApiResponse response) {
        if (observer == ClientObserver.NONE) {
            return;
        }
        if (response instanceof ApiResponse.PubAck ack) {
            observer.onPubAckSent(loop.now(), from, accountOf(to), to, ack);
        } else if (isMessageLookupResult(response)) {
            observer.onMessageLookup(loop.now(), from, to);
        }
    }

    private static boolean isMessageLookupResult(ApiResponse response) {
        return response instanceof ApiResponse.StoredMessage
                || response instanceof ApiResponse.Failed failed
                        && failed.error().equals(ApiErrors.NO_MESSAGE_FOUND);
    }

    /** Encodes a response. A success response whose {@code type} field is empty is sent with an empty body. */
    private static Payload encode(ApiResponse response) {
        boolean isEmpty = response instanceof ApiResponse.Success success
                && success.type().isEmpty();
        return isEmpty ? Payload.EMPTY : ResponseWriter.write(response);
    }

    /** Passes on a response that has reached the client's server. Subscribers of the reply subject get a copy. */
    private void respondToClient(int from, Inbox to, ApiResponse response) {
        SimClient client = clients.find(to.client());
        if (client != null && responseMappings.consume(to)) {
            Payload payload = encode(response);
            client.sendResponse(to.request(), from, response, payload);
            if (!interestTable(client.server()).isEmpty()) {
                publishToSubscribers(client.server(), client.account(), client.replySubject(to), Headers.NONE, payload);
            }
        }
    }

    /** Sends a consumer's message or a direct get result to an inbox, and returns whether it has a recipient. */
    public boolean deliver(int from, Inbox to, Delivery delivery) {
        observeDelivery(from, to, delivery);
        if (to.hasSubject()) {
            String subject = delivery.isStatus() ? to.subject() : delivery.subject();
            byte[] body = delivery.payload().toBytes();
            return publishToInbox(
                    from,
                    accountOf(to),
                    RoutedMessage.of(to.subject(), subject, delivery.reply(), delivery.headers(), body));
        }
        if (!to.isNone()) {
            servers.send(from, to.server(), delivery.size(), () -> deliverToClient(from, to, delivery));
        }
        return true;
    }

    private void observeDelivery(int from, Inbox to, Delivery delivery) {
        if (observer == ClientObserver.NONE) {
            return;
        }
        if (delivery.consumer().isEmpty()) {
            observer.onMessageLookup(loop.now(), from, to);
        } else {
            observer.onDeliverySent(loop.now(), from, accountOf(to), delivery);
        }
    }

    private void deliverToClient(int from, Inbox to, Delivery delivery) {
        SimClient client = clients.find(to.client());
        if (client != null) {
            client.sendDelivery(to.request(), from, delivery);
        }
    }

    /**
     * Publishes to the clients and streams that subscribe to an inbox subject. A stream stores an ordinary message
     * under its original subject. It stores a status message without the status code and description (NATS
     * {@code processInboundJetStreamMsg}).
     */
    private boolean publishToInbox(int from, String account, RoutedMessage message) {
        boolean hasSubscriber = interestTable(from).publish(null, account, message);
        if (streamLeaders(from, account, message.target()) == 0) {
            return hasSubscriber;
        }
        Inbox reply = message.reply().isEmpty() ? Inbox.NONE : subjectInbox(from, account, message.reply());
        boolean isStatus = message.subject().equals(message.target());
        Headers headers = isStatus ? message.headers().without("Status").without("Description") : message.headers();
        PublishRequest publish = new PublishRequest(message.subject(), headers, Payload.of(message.body()), reply);
        return routeToStreams(from, account, message.target(), publish);
    }

    /** Publishes a server's own message, such as an advisory, to the account's subscribers and streams. */
    public void publish(int from, String account, String subject, Headers headers, Payload payload) {
        publishToSubscribers(from, account, subject, headers, payload);
        routeToStreams(from, account, subject, new PublishRequest(subject, headers, payload, Inbox.NONE));
    }

    /** Publishes a server's own message to the account's subscribers only. */
    public void publishToSubscribers(int from, String account, String subject, Headers headers, Payload payload) {
        InterestTable table = interestTable(from);
        if (table.hasInterest(account, subject)) {
            table.publish(null, account, RoutedMessage.of(subject, subject, "", headers, payload.toBytes()));
        }
    }
}
