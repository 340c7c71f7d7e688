package wavetank.sim.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;
import wavetank.core.api.monitor.JetStreamInfo;
import wavetank.core.api.monitor.MonitorData;
import wavetank.sim.gocompat.GoJsonWriter;

/** Checks that every captured response has the same values and field order after being parsed and serialized again. */
class ResponseRoundTripTest {
    /** Fields that identify the body of an HTTP monitoring endpoint. JSZ is tested separately. */
    private static final List<String> ENDPOINT_MARKER_FIELDS = List.of(
            "status",
            "num_routes",
            "outbound_gateways",
            "account_detail",
            "num_connections",
            "num_subscriptions",
            "version");

    @Test
    void roundTripsEveryCapturedResponse() {
        JsonTreeComparison comparison = new JsonTreeComparison();
        Map<String, Integer> kinds = new TreeMap<>();
        int responses = 0;
        int unchanged = 0;
        for (RecordedExchanges.Exchange exchange : RecordedExchanges.exchanges()) {
            for (JsonNode captured : exchange.responses()) {
                if (!isSupported(captured)) {
                    continue;
                }
                int differencesBefore = comparison.differences().size();
                ApiResponse response = ResponseReader.read(Payload.of(captured.toString()));
                JsonNode written = RecordedExchanges.JSON.readTree(
                        ResponseWriter.write(response).toBytes());
                comparison.compare(exchange.file() + " " + exchange.subject(), captured, written);
                kinds.merge(response.getClass().getSimpleName(), 1, Integer::sum);
                responses++;
                unchanged += comparison.differences().size() == differencesBefore ? 1 : 0;
            }
        }
        System.out.printf(
                "responses: %d of %d equal, fields: %d of %d equal, %s%n",
                unchanged, responses, comparison.equalCount(), comparison.comparedCount(), kinds);
        assertThat(comparison.differences()).isEmpty();
        assertThat(responses).isGreaterThan(100);
    }

    @Test
    void roundTripsJszBodies() {
        JsonTreeComparison comparison = new JsonTreeComparison();
        int bodies = 0;
        for (RecordedExchanges.Exchange exchange : RecordedExchanges.exchanges()) {
            for (JsonNode captured : exchange.responses()) {
                if (captured.has("ha_assets")) {
                    JetStreamInfo info = ResponseReader.readJetStreamInfo(Payload.of(captured.toString()));
                    byte[] written = GoJsonWriter.object(out -> ApiJson.writeFields(out, info));
                    comparison.compare(exchange.file(), captured, RecordedExchanges.JSON.readTree(written));
                    bodies++;
                }
            }
        }
        assertThat(comparison.differences()).isEmpty();
        assertThat(bodies).isGreaterThan(2);
    }

    @Test
    void roundTripsOtherMonitoringBodies() {
        JsonTreeComparison comparison = new JsonTreeComparison();
        Map<String, Integer> kinds = new TreeMap<>();
        for (RecordedExchanges.Exchange exchange : RecordedExchanges.exchanges()) {
            for (JsonNode captured : exchange.responses()) {
                if (isMonitoringBody(exchange, captured)) {
                    MonitorData data = ResponseReader.readMonitorData(Payload.of(captured.toString()));
                    JsonNode written = RecordedExchanges.JSON.readTree(
                            ResponseWriter.write(data).toBytes());
                    comparison.compare(exchange.file(), captured, written);
                    kinds.merge(data.getClass().getSimpleName(), 1, Integer::sum);
                }
            }
        }
        System.out.printf(
                "bodies: %s, fields: %d of %d equal%n", kinds, comparison.equalCount(), comparison.comparedCount());
        assertThat(comparison.differences()).isEmpty();
        assertThat(kinds.keySet())
                .contains("HealthStatus", "RaftGroups", "ServerVariables", "RouteList", "GatewayList", "AccountReport");
    }

    private static boolean isMonitoringBody(RecordedExchanges.Exchange exchange, JsonNode captured) {
        if (!captured.isObject() || !exchange.subject().isEmpty() || captured.has("type")) {
            return false;
        }
        return ENDPOINT_MARKER_FIELDS.stream().anyMatch(captured::has)
                || exchange.file().contains("raftz");
    }

    private static boolean isSupported(JsonNode captured) {
        if (!captured.isObject()) {
            return false;
        }
        boolean isAdvisory = captured.path("type").asString("").contains("advisory");
        boolean isResponse = captured.has("type") || captured.has("server") || captured.has("seq");
        return isResponse && !isAdvisory;
    }
}
