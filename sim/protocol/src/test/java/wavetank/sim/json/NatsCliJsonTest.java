package wavetank.sim.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;

/** Compares {@code -j} output with that of the real {@code nats} CLI, given the same server response. */
class NatsCliJsonTest {
    @Test
    void printsStreamInfoAsTheCliDoes() {
        ApiResponse response = capturedResponse("01-docs-supercluster/013-stream-info-json", "$JS.API.STREAM.INFO.");
        assertThat(NatsCliJson.streamInfo(((ApiResponse.Stream) response).info()) + "\n\n")
                .isEqualTo(RecordedExchanges.readFile("01-docs-supercluster/013-stream-info-json.txt"));
    }

    @Test
    void printsConsumerInfoAsTheCliDoes() {
        ApiResponse response =
                capturedResponse("01-docs-supercluster/028-consumer-info-json", "$JS.API.CONSUMER.INFO.");
        assertThat(NatsCliJson.consumerInfo(((ApiResponse.Consumer) response).info()) + "\n")
                .isEqualTo(RecordedExchanges.readFile("01-docs-supercluster/028-consumer-info-json.txt"));
    }

    @Test
    void printsNamesAsTheCliDoes() {
        assertThat(NatsCliJson.names(List.of("ORDERS")) + "\n")
                .isEqualTo(RecordedExchanges.readFile("01-docs-supercluster/020-stream-ls-json.txt"));
    }

    @Test
    void printsEmptyNameListAsNull() {
        assertThat(NatsCliJson.names(List.of())).isEqualTo("null");
    }

    private static ApiResponse capturedResponse(String capture, String subject) {
        for (RecordedExchanges.Exchange exchange : RecordedExchanges.exchanges()) {
            if (exchange.file().equals(capture + ".json") && exchange.subject().startsWith(subject)) {
                JsonNode response = exchange.responses().get(0);
                return ResponseReader.read(Payload.of(response.toString()));
            }
        }
        throw new AssertionError("no exchange " + subject + " in " + capture);
    }
}
