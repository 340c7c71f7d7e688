package wavetank.core.server.env;

import wavetank.core.api.ApiRequest;
import wavetank.core.api.Inbox;
import wavetank.core.api.common.ClientInfo;

/**
 * An API request as received by a server.
 *
 * @param system whether the client is connected to the system account
 * @param entryServer index of the server that the client is connected to
 * @param requiredLevel value of the {@code Nats-Required-Api-Level} header, or empty
 */
public record ApiCall(
        String subject,
        ApiRequest request,
        ClientInfo client,
        boolean system,
        int entryServer,
        Inbox reply,
        String requiredLevel) {}
