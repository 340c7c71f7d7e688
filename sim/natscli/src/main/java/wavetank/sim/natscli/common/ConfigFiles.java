package wavetank.sim.natscli.common;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.gocompat.GoText;
import wavetank.sim.json.RequestReader;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.natscli.client.CliSession;
import wavetank.sim.natscli.client.CommandException;

/**
 * Reader and writer of {@code --config} files, which hold either a configuration or the output of {@code info --json}.
 */
public final class ConfigFiles {
    private static final JsonFactory JSON = JsonFactory.builder().build();

    private ConfigFiles() {}

    /** Serializes a stream configuration as indented JSON. */
    public static String toJson(StreamConfig config) {
        return GoText.indent(
                RequestWriter.write(new ApiRequest.StreamCreate(config, false)).text());
    }

    /** Serializes a consumer configuration as indented JSON. */
    public static String toJson(ConsumerConfig config) {
        String request = RequestWriter.write(new ApiRequest.ConsumerCreate("", config, "", false))
                .text();
        return GoText.indent(String.valueOf(extractField(request, "config")));
    }

    /** Reads the {@code --config} file, overriding only the stream name with the command's argument. */
    public static StreamConfig readStreamConfig(CliSession session) throws CommandException {
        StreamConfig config = parseStreamConfig(read(session));
        String name = session.args().argument("stream");
        if (name.isEmpty()) {
            return config;
        }
        return config.toBuilder().name(name).build();
    }

    static StreamConfig parseStreamConfig(String text) throws CommandException {
        String config = extractField(text, "config");
        ApiRequest request = RequestReader.read("$JS.API.STREAM.CREATE.x", Payload.of(config == null ? text : config));
        if (!(request instanceof ApiRequest.StreamCreate create)) {
            throw parseError(request);
        }
        return create.config();
    }

    public static ConsumerConfig readConsumerConfig(CliSession session) throws CommandException {
        return parseConsumerConfig(read(session));
    }

    static ConsumerConfig parseConsumerConfig(String text) throws CommandException {
        String config = extractField(text, "config");
        String body = "{\"stream_name\":\"x\",\"config\":" + (config == null ? text : config) + "}";
        ApiRequest request = RequestReader.read("$JS.API.CONSUMER.CREATE.x", Payload.of(body));
        if (!(request instanceof ApiRequest.ConsumerCreate create)) {
            throw parseError(request);
        }
        return create.config();
    }

    private static CommandException parseError(ApiRequest request) {
        return CommandException.of(
                request instanceof ApiRequest.Malformed malformed
                        ? malformed.error()
                        : "the file contains no configuration");
    }

    private static String read(CliSession session) throws CommandException {
        String file = session.args().string("config");
        try {
            return session.files().read(file);
        } catch (IOException e) {
            throw CommandException.of("open " + file + ": " + e.getMessage());
        }
    }

    /** Returns the JSON text of a top-level field, or null if it is absent or the input is not a JSON object. */
    private static @Nullable String extractField(String json, String name) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                String field = parser.currentName();
                parser.nextToken();
                int start = (int) parser.currentTokenLocation().getCharOffset();
                parser.skipChildren();
                if (name.equals(field)) {
                    return json.substring(start, (int) parser.currentLocation().getCharOffset());
                }
            }
            return null;
        } catch (JacksonException e) {
            return null;
        }
    }
}
