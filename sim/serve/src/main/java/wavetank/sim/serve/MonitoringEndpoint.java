package wavetank.sim.serve;

import java.util.Optional;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;
import wavetank.core.server.JetStreamServer;
import wavetank.core.server.monitor.MonitorService;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.json.HttpMonitorBody;
import wavetank.sim.json.RequestReader;
import wavetank.sim.json.ResponseWriter;

/** Serves HTTP monitoring requests with the data of the equivalent system account services. */
final class MonitoringEndpoint {
    /**
     * An HTTP response.
     *
     * @param status the status code, such as 200
     */
    record Response(int status, String contentType, String body) {}

    private static final String JSON = "application/json";
    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Response NOT_FOUND = new Response(404, TEXT, "404 page not found\n");
    static final Response BAD_REQUEST = new Response(400, TEXT, "400 Bad Request");

    private MonitoringEndpoint() {}

    /**
     * Handles a request to one server.
     *
     * @param target the path and query
     */
    static Response handle(SimServer server, String target) {
        Optional<MonitoringRequestParser.ServiceRequest> serviceRequest = MonitoringRequestParser.parse(target);
        JetStreamServer process = server.serverOrNull();
        if (target.equals("/")) {
            return new Response(200, "text/html; charset=utf-8", MonitoringRequestParser.indexPage());
        }
        return serviceRequest.isEmpty() || process == null
                ? NOT_FOUND
                : respond(process.monitor(), serviceRequest.get());
    }

    private static Response respond(MonitorService monitor, MonitoringRequestParser.ServiceRequest serviceRequest) {
        if (!serviceRequest.error().isEmpty()) {
            return new Response(400, TEXT, serviceRequest.error());
        }
        ApiRequest request = RequestReader.read(
                "$SYS.REQ.SERVER.PING." + serviceRequest.service(), Payload.of(serviceRequest.body()));
        ApiResponse response = monitor.handleHttp(request);
        byte[] json = ResponseWriter.write(response).toBytes();
        boolean isHealth = serviceRequest.service().equals("HEALTHZ");
        Optional<String> body = isHealth ? HttpMonitorBody.health(json) : HttpMonitorBody.data(json);
        if (body.isPresent()) {
            return new Response(isHealth ? HttpMonitorBody.healthStatus(json) : 200, JSON, body.get());
        }
        boolean isMissing = response instanceof ApiResponse.SystemError error && error.code() == 404;
        return new Response(isMissing ? 404 : 400, TEXT, HttpMonitorBody.errorDescription(json));
    }
}
