package wavetank.sim.natscli.client;

import java.time.Instant;
import java.util.Optional;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.ApiError;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.core.kernel.Micros;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.ResponseReader;

/**
 * JetStream API client that behaves like the nats.go {@code jetstream} package, which the real CLI uses for some
 * commands. Its request bodies and error messages differ from those of {@link JsmClient}.
 */
public final class NatsGoClient {
    private static final int CONSUMER_NOT_FOUND = 10014;
    private static final int STREAM_NOT_FOUND = 10059;
    public static final ApiError STREAM_NOT_FOUND_ERROR = new ApiError(404, STREAM_NOT_FOUND, "stream not found");

    private static final int MESSAGE_NOT_FOUND = 10037;

    private static final int PUBLISH_ATTEMPTS = 3;
    private static final long PUBLISH_RETRY_DELAY_MICROS = Micros.SECOND / 4;

    private final CliSession session;
    private final JsmClient api;

    public NatsGoClient(CliSession session, JsmClient api) {
        this.session = session;
        this.api = api;
    }

    /** Sends an API request without waiting for the response. */
    public void sendWithoutWaiting(String endpoint, Payload body) {
        session.requireConnection().publish(api.apiSubject(endpoint), session.newInbox(), Headers.NONE, body);
    }

    /** Requests the account information, as nats.go does before it creates or updates a stream. */
    public void requestAccountInfo() throws CommandException {
        expect(call("INFO", Payload.EMPTY), ApiResponse.Account.class);
    }

    // ---- streams

    public StreamInfo streamInfo(String name) throws CommandException {
        return expect(call("STREAM.INFO." + name, Payload.EMPTY), ApiResponse.Stream.class)
                .info();
    }

    /** Returns the stream information, or empty if the stream does not exist. */
    public Optional<StreamInfo> findStreamInfo(String name) throws CommandException {
        return expectUnlessError(STREAM_NOT_FOUND, call("STREAM.INFO." + name, Payload.EMPTY), ApiResponse.Stream.class)
                .map(ApiResponse.Stream::info);
    }

    /** Creates a stream. Returns the API error, if any, for the caller to report. */
    public Optional<ApiError> createStream(StreamConfig config) throws CommandException {
        ApiResponse response = call("STREAM.CREATE." + config.name(), RequestWriter.natsGoStreamConfig(config));
        return response instanceof ApiResponse.Failed failed ? Optional.of(failed.error()) : Optional.empty();
    }

    public void updateStream(StreamConfig config) throws CommandException {
        expect(
                call("STREAM.UPDATE." + config.name(), RequestWriter.natsGoStreamConfig(config)),
                ApiResponse.Stream.class);
    }

    /** Deletes a stream and returns whether it existed. */
    public boolean deleteStream(String name) throws CommandException {
        return expectUnlessError(STREAM_NOT_FOUND, call("STREAM.DELETE." + name, Payload.EMPTY), ApiResponse.class)
                .isPresent();
    }

    /** Purges a subject, keeping its last {@code keep} messages. */
    public void purge(String stream, String subject, long keep) throws CommandException {
        Payload body = RequestWriter.write(new ApiRequest.StreamPurge(0, subject, keep));
        expect(call("STREAM.PURGE." + stream, body), ApiResponse.Purged.class);
    }

    /** Returns the name of the stream that captures a subject. */
    public String streamNameBySubject(String subject) throws CommandException {
        return findStreamBySubject(subject)
                .orElseThrow(() -> CommandException.fromClientLibrary(STREAM_NOT_FOUND_ERROR));
    }

    public Optional<String> findStreamBySubject(String subject) throws CommandException {
        Payload body = RequestWriter.write(new ApiRequest.StreamPage(0, subject));
        return expect(call("STREAM.NAMES", body), ApiResponse.StreamNames.class).streams().stream()
                .findFirst();
    }

    // ---- messages

    /**
     * Publishes a message and returns the stream's error, if any. Retries if there are no responders, since an election
     * may be in progress.
     */
    public Optional<ApiError> publish(String subject, Headers headers, Payload body) throws CommandException {
        for (int attempt = 1; attempt <= PUBLISH_ATTEMPTS; attempt++) {
            CliConnection.RequestResult result =
                    session.connection().request(subject, headers, body, session.timeoutMicros());
            if (result instanceof CliConnection.RequestResult.Success success) {
                return Optional.ofNullable(
                        ResponseReader.readError(success.message().payload()));
            }
            if (!(result instanceof CliConnection.RequestResult.NoResponders)) {
                throw CommandException.deadlineExceeded();
            }
            if (attempt < PUBLISH_ATTEMPTS) {
                session.connection().sleep(PUBLISH_RETRY_DELAY_MICROS);
            }
        }
        throw CommandException.of("nats: no response from stream");
    }

    /** Gets a message from the stream leader by sequence or, if the sequence is 0, the last one on a subject. */
    public Optional<ApiResponse.StoredMessage> findMessage(String stream, long sequence, String lastForSubject)
            throws CommandException {
        ApiRequest request = new ApiRequest.MessageGet(sequence, sequence == 0 ? lastForSubject : "", "");
        ApiResponse response = call("STREAM.MSG.GET." + stream, RequestWriter.write(request));
        return expectUnlessError(MESSAGE_NOT_FOUND, response, ApiResponse.StoredMessage.class);
    }

    /** Like {@link #findMessage}, but uses a direct get, which any replica or mirror may serve. */
    public Optional<ApiResponse.StoredMessage> findMessageDirect(String stream, long sequence, String lastForSubject)
            throws CommandException {
        String endpoint = "DIRECT.GET." + stream;
        CliConnection.Message message = sequence == 0
                ? api.request(api.apiSubject(endpoint + "." + lastForSubject), Payload.EMPTY)
                : api.request(
                        api.apiSubject(endpoint), RequestWriter.write(new ApiRequest.MessageGet(sequence, "", "")));
        Headers headers = message.headers();
        return headers.get("Status").isEmpty()
                ? Optional.of(new ApiResponse.StoredMessage(
                        headers.get("Nats-Subject"),
                        Long.parseLong(headers.get("Nats-Sequence")),
                        headers,
                        message.payload(),
                        Instant.parse(headers.get("Nats-Time-Stamp"))))
                : Optional.empty();
    }

    // ---- consumers

    /** Returns the consumer information, or empty if the consumer does not exist. */
    public Optional<ConsumerInfo> findConsumer(String stream, String name) throws CommandException {
        ApiResponse response = call("CONSUMER.INFO." + stream + "." + name, Payload.EMPTY);
        return expectUnlessError(CONSUMER_NOT_FOUND, response, ApiResponse.Consumer.class)
                .map(ApiResponse.Consumer::info);
    }

    /** Creates an ephemeral push consumer through the legacy nats.go API, which has shorter error messages. */
    ConsumerInfo createPushConsumer(String stream, String name, ConsumerConfig config) throws CommandException {
        ApiResponse response = call(
                "CONSUMER.CREATE." + stream + "." + name + "." + config.filterSubject(),
                RequestWriter.natsGoLegacyConsumerCreate(stream, config));
        if (response instanceof ApiResponse.Failed failed) {
            throw CommandException.of("nats: " + failed.error().description());
        }
        return expect(response, ApiResponse.Consumer.class).info();
    }

    void deleteConsumer(String stream, String name) throws CommandException {
        call("CONSUMER.DELETE." + stream + "." + name, Payload.EMPTY);
    }

    /**
     * Creates a consumer.
     *
     * @param name consumer name for the request subject; the configuration may omit it
     */
    public ConsumerInfo createConsumer(String stream, String name, ConsumerConfig config, String action)
            throws CommandException {
        String filter = config.filterSubject().isEmpty() ? "" : "." + config.filterSubject();
        Payload body = RequestWriter.natsGoConsumerCreate(stream, config, action);
        return expect(call("CONSUMER.CREATE." + stream + "." + name + filter, body), ApiResponse.Consumer.class)
                .info();
    }

    private ApiResponse call(String endpoint, Payload body) throws CommandException {
        try {
            return ResponseReader.read(api.requestPayload(api.apiSubject(endpoint), body));
        } catch (JsonException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
    }

    /** Casts the response to the expected type, or returns empty if it is an error with the given code. */
    private static <T extends ApiResponse> Optional<T> expectUnlessError(int code, ApiResponse response, Class<T> type)
            throws CommandException {
        boolean missing =
                response instanceof ApiResponse.Failed failed && failed.error().errCode() == code;
        return missing ? Optional.empty() : Optional.of(expect(response, type));
    }

    private static <T extends ApiResponse> T expect(ApiResponse response, Class<T> type) throws CommandException {
        if (response instanceof ApiResponse.Failed failed) {
            throw CommandException.fromClientLibrary(failed.error());
        }
        if (!type.isInstance(response)) {
            throw CommandException.of(
                    "unexpected response type " + response.getClass().getSimpleName());
        }
        return type.cast(response);
    }
}
