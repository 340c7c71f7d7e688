package wavetank.core.api;

import java.util.List;
import wavetank.core.api.common.ClientInfo;
import wavetank.core.api.common.Payload;

/** A call of {@code $JS.API} as its audit tells of it: the subject, the body as it came, who asked. */
public record AuditedRequest(String subject, Payload body, ClientInfo client) {
    /** What servers do in an account of their own accord is audited, too. */
    public static AuditedRequest internal(String account) {
        return new AuditedRequest("", Payload.EMPTY, new ClientInfo(account, "", "", List.of()));
    }

    public boolean isInternal() {
        return subject.isEmpty();
    }
}
