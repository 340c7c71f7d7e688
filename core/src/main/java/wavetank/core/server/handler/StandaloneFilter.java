package wavetank.core.server.handler;

import wavetank.core.api.ApiErrors;
import wavetank.core.server.env.ApiCall;

/**
 * Filters cluster-only requests on a standalone server. Stream and consumer requests get an error; meta group requests
 * get no response.
 */
final class StandaloneFilter {
    private final ApiContext api;

    StandaloneFilter(ApiContext api) {
        this.api = api;
    }

    /**
     * Returns true if the request has been rejected or must be ignored.
     *
     * @param suffix the subject after {@code $JS.API.}
     */
    boolean intercept(ApiCall call, String suffix) {
        if (api.spec.isClustered()) {
            return false;
        }
        String responseType = rejectedResponseType(suffix);
        if (!responseType.isEmpty()) {
            api.fail(call, responseType, ApiErrors.CLUSTERING_REQUIRED);
        }
        return !responseType.isEmpty() || suffix.equals("META.LEADER.STEPDOWN") || suffix.equals("SERVER.REMOVE");
    }

    private static String rejectedResponseType(String suffix) {
        if (suffix.startsWith("STREAM.PEER.REMOVE.")) {
            return "stream_remove_peer_response";
        }
        if (suffix.startsWith("STREAM.LEADER.STEPDOWN.")) {
            return "stream_leader_stepdown_response";
        }
        return suffix.startsWith("CONSUMER.LEADER.STEPDOWN.") ? "consumer_leader_stepdown_response" : "";
    }
}
