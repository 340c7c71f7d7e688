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

/** Calls of the JetStream API that the tool leaves to its client library (nats.go {@code jetstream}): other bodies, other words for errors. */
public final class NatsGoClient {
    private static final int CONSUMER_NOT_FOUND = 10014;
    private static final int STREAM_NOT_FOUND = 10059;
    public static final ApiError NO_STREAM = new ApiError(404, STREAM_NOT_FOUND, "stream not found");

    private static final int MESSAGE_NOT_FOUND = 10037;

    private static final int PUBLISH_ATTEMPTS = 3;
    private static final long PUBLISH_RETRY_DELAY_MICROS = Micros.SECOND / 4;

    private final CliSession session;
    private final JsmClient api;

    public NatsGoClient(CliSession session, JsmClient api) {
        this.session = session;
        this.api = api;
    }

    /** Where an answer would make no difference. */
    public void sendWithoutWaiting(String endpoint, Payload body) {
        session.requireConnection().publish(api.apiSubject(endpoint), session.newInbox(), Headers.NONE, body);
    }

    /** Asks what the account may do, as the library does before it makes or changes a stream. */
    public void checkAccount() throws CommandException {
        expect(call("INFO", Payload.EMPTY), ApiResponse.Account.class);
    }

    // ---- streams

    public StreamInfo streamInfo(String name) throws CommandException {
        return expect(call("STREAM.INFO." + name, Payload.EMPTY), ApiResponse.Stream.class)
                .info();
    }

    /** Empty: there is none of that name. */
    public Optional<StreamInfo> findStreamInfo(String name) throws CommandException {
        return expectUnlessError(STREAM_NOT_FOUND, call("STREAM.INFO." + name, Payload.EMPTY), ApiResponse.Stream.class)
                .map(ApiResponse.Stream::info);
    }

    /** The error is the caller's to tell. */
    public Optional<ApiError> createStream(StreamConfig config) throws CommandException {
        ApiResponse response = call("STREAM.CREATE." + config.name(), RequestWriter.natsGoStreamConfig(config));
        return response instanceof ApiResponse.Failed failed ? Optional.of(failed.error()) : Optional.empty();
    }

    public void updateStream(StreamConfig config) throws CommandException {
        expect(
                call("STREAM.UPDATE." + config.name(), RequestWriter.natsGoStreamConfig(config)),
                ApiResponse.Stream.class);
    }

    /** Gives whether there was one. */
    public boolean deleteStream(String name) throws CommandException {
        return expectUnlessError(STREAM_NOT_FOUND, call("STREAM.DELETE." + name, Payload.EMPTY), ApiResponse.class)
                .isPresent();
    }

    /** Removes the messages of a subject but for the last so many. */
    public void purge(String stream, String subject, long keep) throws CommandException {
        Payload body = RequestWriter.write(new ApiRequest.StreamPurge(0, subject, keep));
        expect(call("STREAM.PURGE." + stream, body), ApiResponse.Purged.class);
    }

    /** The stream that holds a subject. */
    public String streamNameBySubject(String subject) throws CommandException {
        return findStreamBySubject(subject).orElseThrow(() -> CommandException.fromClientLibrary(NO_STREAM));
    }

    public Optional<String> findStreamBySubject(String subject) throws CommandException {
        Payload body = RequestWriter.write(new ApiRequest.StreamPage(0, subject));
        return expect(call("STREAM.NAMES", body), ApiResponse.StreamNames.class).streams().stream()
                .findFirst();
    }

    // ---- messages

    /**
     * Gives why the stream refuses a message, or nothing. Tries again where no stream listens, as a new leader may be about to.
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

    /** The message of that sequence, or (0) the last one of the subject, from the stream's leader. */
    public Optional<ApiResponse.StoredMessage> findMessage(String stream, long sequence, String lastForSubject)
            throws CommandException {
        ApiRequest request = new ApiRequest.MessageGet(sequence, sequence == 0 ? lastForSubject : "", "");
        ApiResponse response = call("STREAM.MSG.GET." + stream, RequestWriter.write(request));
        return expectUnlessError(MESSAGE_NOT_FOUND, response, ApiResponse.StoredMessage.class);
    }

    /** The same from any replica or mirror. */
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

    /** Empty: there is none of that name. */
    public Optional<ConsumerInfo> findConsumer(String stream, String name) throws CommandException {
        ApiResponse response = call("CONSUMER.INFO." + stream + "." + name, Payload.EMPTY);
        return expectUnlessError(CONSUMER_NOT_FOUND, response, ApiResponse.Consumer.class)
                .map(ApiResponse.Consumer::info);
    }

    /** One that pushes, of no name of its own: the library's older part makes it, and tells errors shorter. */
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

    /** @param name in the request's subject; the configuration may leave it out */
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

    /** Empty for an error of that code. */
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
                    "unexpected answer of type " + response.getClass().getSimpleName());
        }
        return type.cast(response);
    }
}
