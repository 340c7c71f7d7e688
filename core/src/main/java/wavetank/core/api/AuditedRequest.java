package wavetank.core.api;

import java.util.List;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.Payload;

/** A {@code $JS.API} request as recorded in the audit advisory: its subject, raw body and client. */
public record AuditedRequest(String subject, Payload body, ClientInfo client) {
    /** Returns the audit record for an operation that the server itself performs in an account. */
    public static AuditedRequest internal(String account) {
        return new AuditedRequest("", Payload.EMPTY, new ClientInfo(account, "", "", List.of()));
    }

    public boolean isInternal() {
        return subject.isEmpty();
    }
}
