package wavetank.sim.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;
import wavetank.sim.gocompat.JsonException;

/** Tests parsing of unusual, outdated and malformed responses. */
class ResponseReaderTest {
    private static final String BODY_PREFIX = "{\"type\":\"io.nats.jetstream.api.v1.";

    @Test
    void ignoresUnknownFields() {
        ApiResponse response = read(
                BODY_PREFIX + "stream_names_response\",\"future\":{\"a\":[1,{}]},\"total\":1,\"streams\":[\"S\"]}");
        assertThat(((ApiResponse.StreamNames) response).streams()).containsExactly("S");
    }

    @Test
    void readsMissingFieldsAsZero() {
        var info = ((ApiResponse.Stream) read(BODY_PREFIX + "stream_info_response\"}")).info();
        assertThat(info.config().name()).isEmpty();
        assertThat(info.cluster()).isNull();
        assertThat(info.state().messages()).isZero();
    }

    @Test
    void rejectsInvalidResponses() {
        assertThatThrownBy(() -> read("")).isInstanceOf(JsonException.class);
        assertThatThrownBy(() -> read("[]")).isInstanceOf(JsonException.class).hasMessage("not a JSON object");
        assertThatThrownBy(() -> read("{} {}")).isInstanceOf(JsonException.class);
        assertThatThrownBy(() -> read("{\"a\":1}"))
                .isInstanceOf(JsonException.class)
                .hasMessage("not a JetStream API response");
        assertThatThrownBy(() -> read(BODY_PREFIX + "new_response\"}"))
                .isInstanceOf(JsonException.class)
                .hasMessageContaining("unknown response type");
    }

    /** For any input, both readers return a record or throw {@link JsonException}. */
    @Property
    void readersHandleArbitraryBytes(@ForAll byte[] bytes, @ForAll boolean startsWithBrace) {
        byte[] body = startsWithBrace
                ? ("{" + new String(bytes, StandardCharsets.ISO_8859_1)).getBytes(StandardCharsets.ISO_8859_1)
                : bytes;
        assertThat(RequestReader.read("$JS.API.STREAM.CREATE.S", Payload.of(body)))
                .isNotNull();
        assertThat(RequestReader.read("$JS.API.STREAM.LIST", Payload.of(body))).isNotNull();
        assertThat(RequestReader.read("$SYS.REQ.SERVER.PING.JSZ", Payload.of(body)))
                .isNotNull();
        assertThat(RequestReader.read("$JS.API.CONSUMER.MSG.NEXT.S.C", Payload.of(body)))
                .isNotNull();
        try {
            assertThat(ResponseReader.read(Payload.of(body))).isNotNull();
        } catch (JsonException e) {
            assertThat(e.getMessage()).isNotEmpty();
        }
    }

    private static ApiResponse read(String body) {
        return ResponseReader.read(Payload.of(body));
    }
}
