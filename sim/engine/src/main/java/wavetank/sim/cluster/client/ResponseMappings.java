package wavetank.sim.cluster.client;

import java.util.LinkedHashSet;
import java.util.Set;
import wavetank.core.api.AuditedRequest;
import wavetank.core.api.Inbox;

/**
 * The ways that answers of the JetStream API take into the accounts that asked. Servers answer in the system account; the first answer that passes over into another account closes the
 * way behind it, so that a client gets one however many servers answer (NATS {@code processServiceImport}, response type singleton).
 */
final class ResponseMappings {
    /** Of so many unanswered requests, the oldest is forgotten. */
    private static final int MAX_MAPPINGS = 10_000;

    /** Client, request and subject of each inbox that an answer may still get to. */
    private final Set<String> mappings = new LinkedHashSet<>();

    private static String key(Inbox inbox) {
        return inbox.client() + " " + inbox.request() + " " + inbox.subject();
    }

    private static boolean isImported(Inbox inbox) {
        AuditedRequest call = inbox.audit();
        return call != null && !call.client().account().equals(SubjectRouter.SYSTEM_ACCOUNT);
    }

    /** A request sets out. */
    void add(Inbox inbox) {
        if (isImported(inbox)) {
            mappings.add(key(inbox));
            if (mappings.size() > MAX_MAPPINGS) {
                mappings.remove(mappings.iterator().next());
            }
        }
    }

    /** Whether an answer comes through; the next one to that request does not. */
    boolean consume(Inbox inbox) {
        return !isImported(inbox) || mappings.remove(key(inbox));
    }
}
