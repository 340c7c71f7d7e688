package wavetank.sim.json;

import java.util.Map;
import java.util.function.Function;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.monitor.EventFilter;
import wavetank.core.api.monitor.MonitorOptions;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.GoType;
import wavetank.sim.gocompat.JsonObject;

/**
 * JSON mapping of monitoring requests. The endpoint's options and the filter that selects the responding servers share
 * one flat JSON object; which comes first depends on the endpoint.
 */
final class MonitorRequestJson {
    private MonitorRequestJson() {}

    /**
     * Parses a monitoring request. An unknown endpoint is treated as one that takes no body.
     *
     * @param service the endpoint name, which is the last token of the request subject
     */
    static ApiRequest read(String service, byte[] body) {
        return switch (service) {
            case "IDZ" -> new ApiRequest.Monitor(new MonitorOptions.Idz(), EventFilter.ALL); // IDZ ignores its body.
            case "VARZ" -> read(body, RequestTypes.VARZ, in -> new MonitorOptions.Varz());
            case "EXPVARZ" -> read(body, RequestTypes.VARZ, in -> new MonitorOptions.Expvarz());
            case "INFO" -> read(body, RequestTypes.ACCOUNT_INFO, in -> new MonitorOptions.AccountInfo());
            case "HEALTHZ" -> bind(body, RequestTypes.HEALTHZ, MonitorOptions.Healthz.class);
            case "RAFTZ" -> bind(body, RequestTypes.RAFTZ, MonitorOptions.Raftz.class);
            case "CONNZ" -> bind(body, RequestTypes.CONNZ, MonitorOptions.Connz.class);
            case "ROUTEZ" -> bind(body, RequestTypes.ROUTEZ, MonitorOptions.Routez.class);
            case "GATEWAYZ" -> bind(body, RequestTypes.GATEWAYZ, MonitorOptions.Gatewayz.class);
            case "LEAFZ" -> bind(body, RequestTypes.LEAFZ, MonitorOptions.Leafz.class);
            case "ACCOUNTZ" -> bind(body, RequestTypes.ACCOUNTZ, MonitorOptions.Accountz.class);
            case "SUBSZ" -> bind(body, RequestTypes.SUBSZ, MonitorOptions.Subsz.class);
            case "ACCSTATZ", "STATZ" -> bind(body, RequestTypes.ACCSTATZ, MonitorOptions.Accstatz.class);
            case "IPQUEUESZ" -> bind(body, RequestTypes.IPQUEUESZ, MonitorOptions.Ipqueuesz.class);
            case "PROFILEZ" -> bind(body, RequestTypes.PROFILEZ, MonitorOptions.Profilez.class);
            case "KICK" -> bind(body, RequestTypes.KICK, MonitorOptions.Kick.class);
            default -> RequestReader.expectNoBody(body);
        };
    }

    private static ApiRequest bind(byte[] body, GoType.Struct goType, Class<? extends MonitorOptions> type) {
        return read(body, goType, in -> ApiJson.read(in, type));
    }

    private static ApiRequest read(byte[] body, GoType.Struct type, Function<JsonObject, MonitorOptions> options) {
        if (body.length == 0) {
            return new ApiRequest.Monitor(options.apply(new JsonObject(Map.of())), EventFilter.ALL);
        }
        return RequestReader.readLenient(
                body, type, in -> new ApiRequest.Monitor(options.apply(in), RequestReader.readFilter(in)));
    }

    static void write(GoJsonWriter out, ApiRequest.Monitor request) {
        MonitorOptions options = request.options();
        if (options instanceof MonitorOptions.Raftz || options instanceof MonitorOptions.Ipqueuesz) {
            ApiJson.writeFields(out, request.filter());
            ApiJson.writeFields(out, options);
        } else {
            ApiJson.writeFields(out, options);
            ApiJson.writeFields(out, request.filter());
        }
    }
}
