package wavetank.sim.json;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.gocompat.GoJsonWriter;
import wavetank.sim.gocompat.JsonObject;

/**
 * Checks that output of nats-server v2.14.5 and the {@code nats} CLI v0.4.0 round-trips byte for byte, including
 * escapes and whitespace. The captured assets use nearly every option.
 */
class ExactBytesTest {
    static List<String> responses() {
        return fileNamesEndingWith(".json");
    }

    static List<String> cliStreams() {
        return fileNamesEndingWith(".txt").stream()
                .filter(name -> name.startsWith("cli-stream"))
                .toList();
    }

    static List<String> cliConsumers() {
        return fileNamesEndingWith(".txt").stream()
                .filter(name -> name.startsWith("cli-consumer"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("responses")
    void writesResponsesByteForByte(String name) {
        String response = readFile(name).strip();
        assertThat(ResponseWriter.write(ResponseReader.read(Payload.of(response)))
                        .text())
                .isEqualTo(response);
    }

    @ParameterizedTest
    @MethodSource("cliStreams")
    void printsStreamsByteForByte(String name) {
        String printed = readFile(name);
        JsonObject in = JsonObject.parse(Payload.of(printed).toBytes());
        assertThat(NatsCliJson.streamInfo(ApiJson.read(in, StreamInfo.class)) + "\n\n")
                .isEqualTo(printed);
    }

    @ParameterizedTest
    @MethodSource("cliConsumers")
    void printsConsumersByteForByte(String name) {
        String printed = readFile(name);
        JsonObject in = JsonObject.parse(Payload.of(printed).toBytes());
        assertThat(NatsCliJson.consumerInfo(ConsumerInfoJson.read(in)) + "\n").isEqualTo(printed);
    }

    @Test
    void writesTheDomainOfAPublishAckBeforeItsSequence() {
        assertThat(ResponseWriter.write(new ApiResponse.PubAck("S", "hub", 7, true))
                        .text())
                .isEqualTo("{\"stream\":\"S\",\"domain\":\"hub\",\"seq\":7,\"duplicate\": true}");
    }

    @Test
    void escapesWhatGoEscapes() {
        String special = "<>&\u2028\u2029\u0001\u001f\b\f\n\r\t\"\\/é\u007f😀";
        assertThat(new String(GoJsonWriter.object(out -> out.string("k", special)), StandardCharsets.UTF_8))
                .isEqualTo(
                        "{\"k\":\"\\u003c\\u003e\\u0026\\u2028\\u2029\\u0001\\u001f\\b\\f\\n\\r\\t\\\"\\\\/é\u007f😀\"}");
        assertThat(JsonObject.parse(GoJsonWriter.object(out -> out.string("k", special)))
                        .string("k"))
                .isEqualTo(special);
    }

    @Test
    void writesFloatsAsGoDoes() {
        assertThat(new String(
                        GoJsonWriter.object(out -> {
                            out.decimal("none", 0);
                            out.decimal("whole", 100);
                            out.decimal("some", 12.5);
                            out.decimal("small", 0.1);
                        }),
                        StandardCharsets.UTF_8))
                .isEqualTo("{\"none\":0,\"whole\":100,\"some\":12.5,\"small\":0.1}");
    }

    private static Path folder() {
        try {
            return Path.of(Objects.requireNonNull(ExactBytesTest.class.getResource("/json/observed"))
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    private static List<String> fileNamesEndingWith(String suffix) {
        try (Stream<Path> files = Files.list(folder())) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.endsWith(suffix))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String readFile(String name) {
        try {
            return Files.readString(folder().resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
