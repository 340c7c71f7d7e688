package wavetank.sim.cluster.client;

import java.util.LinkedHashSet;
import java.util.Set;
import wavetank.core.api.AuditedRequest;
import wavetank.core.api.Inbox;
import wavetank.core.server.env.AccountConfig;

/**
 * Response mappings of the JetStream API service import.
 *
 * <p>Servers respond in the system account. The first response that crosses into the requester's account removes the
 * mapping, so the client gets one response even if several servers send one (NATS {@code processServiceImport},
 * response type singleton).
 */
final class ResponseMappings {
    /** Maximum number of mappings. When it is exceeded, the oldest mapping is evicted. */
    private static final int MAX_MAPPINGS = 10_000;

    /** Keys of the inboxes that may still receive a response, in creation order. */
    private final Set<String> mappings = new LinkedHashSet<>();

    private static String key(Inbox inbox) {
        return inbox.client() + " " + inbox.request() + " " + inbox.subject();
    }

    private static boolean usesServiceImport(Inbox inbox) {
        AuditedRequest call = inbox.audit();
        return call != null && !call.client().account().equals(AccountConfig.SYSTEM_ACCOUNT);
    }

    /** Adds the mapping for a request. */
    void add(Inbox inbox) {
        if (usesServiceImport(inbox)) {
            mappings.add(key(inbox));
            if (mappings.size() > MAX_MAPPINGS) {
                mappings.remove(mappings.iterator().next());
            }
        }
    }

    /** Returns whether a response may be delivered to the inbox, and removes the inbox's mapping if there is one. */
    boolean consume(Inbox inbox) {
        return !usesServiceImport(inbox) || mappings.remove(key(inbox));
    }
}
