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
     * @param endpoint the endpoint name, which is the last token of the request subject
     */
    static ApiRequest read(String endpoint, byte[] body) {
        return switch (endpoint) {
            case "IDZ" -> new ApiRequest.Monitor(new MonitorOptions.Idz(), EventFilter.ALL); // IDZ ignores its body.
            case "VARZ" -> read(body, RequestTypes.VARZ, in -> new MonitorOptions.Varz());
            case "EXPVARZ" -> read(body, RequestTypes.VARZ, in -> new MonitorOptions.Expvarz());
            case "INFO" -> read(body, RequestTypes.ACCOUNT_INFO, in -> new MonitorOptions.AccountInfo());
            case "HEALTHZ" -> readWithOptions(body, RequestTypes.HEALTHZ, MonitorOptions.Healthz.class);
            case "RAFTZ" -> readWithOptions(body, RequestTypes.RAFTZ, MonitorOptions.Raftz.class);
            case "CONNZ" -> readWithOptions(body, RequestTypes.CONNZ, MonitorOptions.Connz.class);
            case "ROUTEZ" -> readWithOptions(body, RequestTypes.ROUTEZ, MonitorOptions.Routez.class);
            case "GATEWAYZ" -> readWithOptions(body, RequestTypes.GATEWAYZ, MonitorOptions.Gatewayz.class);
            case "LEAFZ" -> readWithOptions(body, RequestTypes.LEAFZ, MonitorOptions.Leafz.class);
            case "ACCOUNTZ" -> readWithOptions(body, RequestTypes.ACCOUNTZ, MonitorOptions.Accountz.class);
            case "SUBSZ" -> readWithOptions(body, RequestTypes.SUBSZ, MonitorOptions.Subsz.class);
            case "ACCSTATZ", "STATZ" -> readWithOptions(body, RequestTypes.ACCSTATZ, MonitorOptions.Accstatz.class);
            case "IPQUEUESZ" -> readWithOptions(body, RequestTypes.IPQUEUESZ, MonitorOptions.Ipqueuesz.class);
            case "PROFILEZ" -> readWithOptions(body, RequestTypes.PROFILEZ, MonitorOptions.Profilez.class);
            case "KICK" -> readWithOptions(body, RequestTypes.KICK, MonitorOptions.Kick.class);
            default -> RequestReader.expectNoBody(body);
        };
    }

    private static ApiRequest readWithOptions(byte[] body, GoType.Struct goType, Class<? extends MonitorOptions> type) {
        return read(body, goType, in -> ApiJson.read(in, type));
    }

    private static ApiRequest read(
            byte[] body, GoType.Struct type, Function<JsonObject, MonitorOptions> optionsParser) {
        if (body.length == 0) {
            return new ApiRequest.Monitor(optionsParser.apply(new JsonObject(Map.of())), EventFilter.ALL);
        }
        return RequestReader.readLenient(
                body, type, in -> new ApiRequest.Monitor(optionsParser.apply(in), RequestReader.readFilter(in)));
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
