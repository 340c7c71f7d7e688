package wavetank.sim.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Payload;

/** Checks that every captured {@code nats} CLI request is unchanged after being parsed and serialized again. */
class RequestRoundTripTest {
    @Test
    void roundTripsEveryCapturedRequest() {
        JsonTreeComparison comparison = new JsonTreeComparison();
        Map<String, Integer> kinds = new TreeMap<>();
        int requests = 0;
        int unchanged = 0;
        for (RecordedExchanges.Exchange exchange : RecordedExchanges.exchanges()) {
            JsonNode captured = exchange.request();
            if (captured == null || !isSupported(exchange) || isFromOlderCli(exchange.file())) {
                continue;
            }
            int differencesBefore = comparison.differences().size();
            ApiRequest request = RequestReader.read(exchange.subject(), Payload.of(captured.toString()));
            String location = exchange.file() + " " + exchange.subject();
            assertThat(request).as(location).isNotInstanceOf(ApiRequest.Malformed.class);
            comparison.compare(location, captured, serialize(request));
            kinds.merge(request.getClass().getSimpleName(), 1, Integer::sum);
            requests++;
            unchanged += comparison.differences().size() == differencesBefore ? 1 : 0;
        }
        System.out.printf(
                "requests: %d of %d equal, fields: %d of %d equal, %s%n",
                unchanged, requests, comparison.equalCount(), comparison.comparedCount(), kinds);
        assertThat(comparison.differences()).isEmpty();
        assertThat(requests).isGreaterThan(40);
    }

    /**
     * Serializes a request. The CLI sends an empty object when it has no options, and the server parses that as no
     * body.
     */
    private static JsonNode serialize(ApiRequest request) {
        return request instanceof ApiRequest.Empty
                ? RecordedExchanges.JSON.createObjectNode()
                : RecordedExchanges.JSON.readTree(RequestWriter.write(request).toBytes());
    }

    private static boolean isSupported(RecordedExchanges.Exchange exchange) {
        String subject = exchange.subject();
        boolean isStatsz = subject.equals("$SYS.REQ.SERVER.PING");
        return subject.startsWith("$JS.API.") || isStatsz || subject.endsWith(".JSZ");
    }

    /**
     * Returns whether an older CLI version made the capture. Its create requests lack fields that v0.4.0 always sends.
     */
    private static boolean isFromOlderCli(String file) {
        return file.endsWith(".classic.json") || file.endsWith(".ascii.json");
    }
}
