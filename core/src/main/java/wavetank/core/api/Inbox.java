package wavetank.core.api;

import org.jspecify.annotations.Nullable;
import wavetank.core.api.common.Payload;

/**
 * The reply address of a request: either a client connection or a subject in an account.
 *
 * @param server index of the server that the client is connected to; −1 if no response is expected
 * @param client the client connection id, or the account's index if {@code subject} is set
 * @param request request number within the connection
 * @param subject reply subject; empty if the response goes directly to the client
 * @param audit the request to record in the audit advisory, or null if the response is not audited
 */
public record Inbox(int server, long client, long request, String subject, @Nullable AuditedRequest audit) {
    public static final Inbox NONE = new Inbox(-1, 0, 0);

    public Inbox(int server, long client, long request) {
        this(server, client, request, "");
    }

    public Inbox(int server, long client, long request, String subject) {
        this(server, client, request, subject, null);
    }

    /** Returns whether the response is published on a subject. */
    public boolean hasSubject() {
        return !subject.isEmpty();
    }

    public boolean isNone() {
        return server < 0;
    }

    public Inbox withAudit(AuditedRequest audited) {
        return new Inbox(server, client, request, subject, audited);
    }

    /** Returns a copy whose audit record has no request body, for responses that are sent after log replication. */
    public Inbox withoutAuditBody() {
        AuditedRequest original = audit;
        return original == null
                ? this
                : withAudit(new AuditedRequest(original.subject(), Payload.EMPTY, original.client()));
    }
}
