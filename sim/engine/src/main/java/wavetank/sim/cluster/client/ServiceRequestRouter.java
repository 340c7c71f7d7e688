package wavetank.sim.cluster.client;

import java.util.Map;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.AuditedRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.server.env.AccountConfig;
import wavetank.core.server.env.ApiCall;
import wavetank.sim.cluster.host.Host;
import wavetank.sim.cluster.transport.ServerTransport;
import wavetank.sim.cluster.transport.ServiceMessageFilter;
import wavetank.sim.json.RequestReader;

/** Routes the requests that every server subscribes to: the JetStream API and the services of the system account. */
final class ServiceRequestRouter {

    private static final String API_PREFIX = "$JS.API.";
    private static final String SYSTEM_PREFIX = "$SYS.REQ.";
    private static final String REQUIRED_API_LEVEL_HEADER = "Nats-Required-Api-Level";
    private static final String ACCOUNT_PLACEHOLDER = "<account>";

    /**
     * System services that every account imports, mapped to their subjects in the system account. The map is used only
     * for lookups, so its unspecified iteration order does not affect determinism.
     */
    private static final Map<String, String> IMPORTS = Map.of(
            "$SYS.REQ.ACCOUNT.PING.CONNZ", "$SYS.REQ.ACCOUNT." + ACCOUNT_PLACEHOLDER + ".CONNZ",
            "$SYS.REQ.SERVER.PING.CONNZ", "$SYS.REQ.ACCOUNT." + ACCOUNT_PLACEHOLDER + ".CONNZ",
            "$SYS.REQ.ACCOUNT.PING.STATZ", "$SYS.REQ.ACCOUNT." + ACCOUNT_PLACEHOLDER + ".STATZ");

    private final ServerTransport servers;
    private final ClientRegistry clients;
    private final ResponseMappings responseMappings;

    ServiceRequestRouter(ServerTransport servers, ClientRegistry clients, ResponseMappings responseMappings) {
        this.servers = servers;
        this.clients = clients;
        this.responseMappings = responseMappings;
    }

    static boolean handles(String subject) {
        return subject.startsWith(SYSTEM_PREFIX) || subject.startsWith(API_PREFIX);
    }

    /**
     * Returns the system account subject to which the account maps a service subject, or an empty string if it is not
     * imported.
     */
    static String importedSubject(String account, String subject) {
        if (account.equals(AccountConfig.SYSTEM_ACCOUNT)) {
            return "";
        }
        return subject.startsWith(SYSTEM_PREFIX)
                ? IMPORTS.getOrDefault(subject, "").replace(ACCOUNT_PLACEHOLDER, account)
                : subject;
    }

    /** Sends the request to all servers and returns whether the subject has interest. */
    boolean route(ClientMessage message) {
        if (message.subject().startsWith(SYSTEM_PREFIX)) {
            return routeToSystemService(message);
        }
        ClientInfo client = clients.clientInfo(message.sender());
        Inbox reply = message.reply().isNone()
                ? message.reply()
                : message.reply().withAudit(new AuditedRequest(message.subject(), message.payload(), client));
        responseMappings.add(reply);
        broadcast(newCall(message, message.subject(), client, isFromSystemAccount(message), reply));
        return true;
    }

    /** Routes to a service of the system account. Other accounts reach only the few services that they import. */
    private boolean routeToSystemService(ClientMessage message) {
        String subject = isFromSystemAccount(message)
                ? message.subject()
                : importedSubject(message.account(), message.subject());
        if (subject.isEmpty()
                || servers.findReachable(message.server(), server -> server.hasService(subject)) == null) {
            return false;
        }
        broadcast(newCall(message, subject, clients.clientInfo(message.sender()), true, message.reply()));
        return true;
    }

    /** Sends an API request to one server. No audit advisory is published for the request. */
    void sendTo(Host server, ClientMessage message) {
        ClientInfo client = clients.clientInfo(message.sender());
        send(server, newCall(message, message.subject(), client, isFromSystemAccount(message), message.reply()));
    }

    private static boolean isFromSystemAccount(ClientMessage message) {
        return message.account().equals(AccountConfig.SYSTEM_ACCOUNT);
    }

    private static ApiCall newCall(
            ClientMessage message, String subject, ClientInfo client, boolean system, Inbox reply) {
        ApiRequest request = RequestReader.read(subject, message.payload());
        return new ApiCall(
                subject,
                request,
                client,
                system,
                message.server(),
                reply,
                message.headers().get(REQUIRED_API_LEVEL_HEADER));
    }

    private void broadcast(ApiCall call) {
        for (Host server : servers.hosts()) {
            send(server, call);
        }
    }

    private void send(Host server, ApiCall call) {
        if (!servers.isDropped(ServiceMessageFilter.Kind.API_REQUEST, call.entryServer(), server.index())) {
            servers.sendToServer(call.entryServer(), server.index(), process -> process.onApiRequest(call));
        }
    }
}
