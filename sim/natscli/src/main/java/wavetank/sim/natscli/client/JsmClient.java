package wavetank.sim.natscli.client;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import wavetank.core.api.AccountInfo;
import wavetank.core.api.ApiRequest;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Page;
import wavetank.core.api.common.Payload;
import wavetank.core.api.common.Placement;
import wavetank.core.api.consumer.ConsumerConfig;
import wavetank.core.api.consumer.ConsumerInfo;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.stream.StreamInfo;
import wavetank.sim.gocompat.JsonException;
import wavetank.sim.json.RequestWriter;
import wavetank.sim.json.ResponseReader;
import wavetank.sim.json.natscli.BackupMetadata;
import wavetank.sim.json.natscli.EventMessage;

/**
 * JetStream API client that sends the same requests as the {@code Manager} of jsm.go, the JetStream management library
 * that the real CLI uses for most commands.
 */
public final class JsmClient {
    private static final String PREFIX = "$JS.API";

    private final CliSession session;

    public JsmClient(CliSession session) {
        this.session = session;
    }

    public AccountInfo accountInfo() throws CommandException {
        return expect(call("INFO", new ApiRequest.Empty()), ApiResponse.Account.class)
                .info();
    }

    // ---- streams

    /** Requests stream information with an empty body, as jsm.go does when it loads a stream. */
    public StreamInfo streamInfo(String name) throws CommandException {
        AssetNames.checkStream(name);
        return toStreamInfo(call("STREAM.INFO." + name, new ApiRequest.Empty()));
    }

    /** Requests stream information with a paging body, as jsm.go does when it refreshes a loaded stream. */
    public StreamInfo refreshStreamInfo(String name) throws CommandException {
        return toStreamInfo(call("STREAM.INFO." + name, new ApiRequest.StreamDetails(0, false, "")));
    }

    /** Returns the message count of each subject that matches the filter. */
    public SortedMap<String, Long> streamSubjects(String name, String filter) throws CommandException {
        SortedMap<String, Long> subjects = new TreeMap<>();
        fetchAllPages(
                offset -> new ApiRequest.StreamDetails(offset, false, filter), "STREAM.INFO." + name, response -> {
                    ApiResponse.Stream page = expect(response, ApiResponse.Stream.class);
                    subjects.putAll(page.info().state().subjects());
                    return Objects.requireNonNullElse(page.page(), Page.NONE);
                });
        return subjects;
    }

    /** Returns the sequence numbers of the deleted messages that lie between the stream's first and last message. */
    public List<Long> deletedMessages(String name) throws CommandException {
        return toStreamInfo(call("STREAM.INFO." + name, new ApiRequest.StreamDetails(0, true, "")))
                .state()
                .deleted();
    }

    /**
     * Returns the sorted stream names.
     *
     * @param subject subject filter, or empty for all streams
     */
    public List<String> streamNames(String subject) throws CommandException {
        List<String> names = new ArrayList<>();
        fetchAllPages(offset -> new ApiRequest.StreamPage(offset, subject), "STREAM.NAMES", response -> {
            ApiResponse.StreamNames page = expect(response, ApiResponse.StreamNames.class);
            names.addAll(page.streams());
            return page.page();
        });
        names.sort(Comparator.naturalOrder());
        return names;
    }

    /**
     * Returns all streams, sorted by name within each page.
     *
     * @param subject subject filter, or empty for all streams
     */
    public ApiResponse.StreamList listStreams(String subject) throws CommandException {
        List<StreamInfo> streams = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        NavigableMap<String, String> offline = new TreeMap<>();
        Page lastPage = fetchAllPages(offset -> new ApiRequest.StreamPage(offset, subject), "STREAM.LIST", response -> {
            ApiResponse.StreamList page = expect(response, ApiResponse.StreamList.class);
            page.streams().stream()
                    .sorted(Comparator.comparing(s -> s.config().name()))
                    .forEach(streams::add);
            missing.addAll(page.missing());
            offline.putAll(page.offline());
            return page.page();
        });
        missing.removeIf(offline::containsKey);
        return new ApiResponse.StreamList(lastPage, streams, missing, offline);
    }

    public StreamInfo createStream(StreamConfig config) throws CommandException {
        return toStreamInfo(call("STREAM.CREATE." + config.name(), new ApiRequest.StreamCreate(config, false)));
    }

    public void updateStream(StreamConfig config) throws CommandException {
        toStreamInfo(call("STREAM.UPDATE." + config.name(), new ApiRequest.StreamUpdate(config, false)));
    }

    public void deleteStream(String name) throws CommandException {
        AssetNames.checkStream(name);
        call("STREAM.DELETE." + name, new ApiRequest.Empty());
    }

    /** Purges a stream and returns the number of messages removed. */
    public long purge(String stream, ApiRequest request) throws CommandException {
        return expect(call("STREAM.PURGE." + stream, request), ApiResponse.Purged.class)
                .purged();
    }

    /**
     * Gets a stored message.
     *
     * @param lastBySubject subject whose last message is returned; empty to get by sequence
     */
    public ApiResponse.StoredMessage getMessage(String stream, long sequence, String lastBySubject)
            throws CommandException {
        return expect(
                call("STREAM.MSG.GET." + stream, new ApiRequest.MessageGet(sequence, lastBySubject, "")),
                ApiResponse.StoredMessage.class);
    }

    public void deleteMessage(String stream, long sequence) throws CommandException {
        call("STREAM.MSG.DELETE." + stream, new ApiRequest.MessageDelete(sequence, false));
    }

    /**
     * Starts a backup and returns the metadata to store with the archive.
     *
     * @param checkMessages whether the server verifies the messages first
     */
    public BackupMetadata startBackup(String stream, ApiRequest.StreamBackup request, boolean checkMessages)
            throws CommandException {
        ApiResponse.Backup response = expect(
                call("STREAM.SNAPSHOT." + stream, RequestWriter.backup(request, checkMessages)),
                ApiResponse.Backup.class);
        return new BackupMetadata(response.config(), response.state());
    }

    /** Starts a restore and returns the subject to send the archive to. */
    public String startRestore(BackupMetadata backup) throws CommandException {
        String endpoint = "STREAM.RESTORE." + backup.config().name();
        return expect(call(endpoint, backup.toRestoreRequest()), ApiResponse.Restore.class)
                .deliverSubject();
    }

    public void stepDownStream(String name, Placement placement) throws CommandException {
        call("STREAM.LEADER.STEPDOWN." + name, new ApiRequest.StepDown(placement));
    }

    public void removePeer(String stream, String peer) throws CommandException {
        call("STREAM.PEER.REMOVE." + stream, new ApiRequest.PeerRemove(peer));
    }

    // ---- consumers

    public ConsumerInfo consumerInfo(String stream, String name) throws CommandException {
        AssetNames.checkStream(stream);
        AssetNames.checkConsumer(name);
        return expect(call("CONSUMER.INFO." + stream + "." + name, new ApiRequest.Empty()), ApiResponse.Consumer.class)
                .info();
    }

    /** Returns the sorted consumer names. */
    public List<String> consumerNames(String stream) throws CommandException {
        AssetNames.checkStream(stream);
        List<String> names = new ArrayList<>();
        fetchAllPages(ApiRequest.ConsumerPage::new, "CONSUMER.NAMES." + stream, response -> {
            ApiResponse.ConsumerNames page = expect(response, ApiResponse.ConsumerNames.class);
            names.addAll(page.consumers());
            return page.page();
        });
        names.sort(Comparator.naturalOrder());
        return names;
    }

    /** Returns all consumers of a stream, sorted by name. */
    public ApiResponse.ConsumerList listConsumers(String stream) throws CommandException {
        AssetNames.checkStream(stream);
        List<ConsumerInfo> consumers = new ArrayList<>();
        List<String> missing = new ArrayList<>();
        NavigableMap<String, String> offline = new TreeMap<>();
        Page lastPage = fetchAllPages(ApiRequest.ConsumerPage::new, "CONSUMER.LIST." + stream, response -> {
            ApiResponse.ConsumerList page = expect(response, ApiResponse.ConsumerList.class);
            consumers.addAll(page.consumers());
            missing.addAll(page.missing());
            offline.putAll(page.offline());
            return page.page();
        });
        consumers.sort(Comparator.comparing(ConsumerInfo::name));
        missing.removeIf(offline::containsKey);
        return new ApiResponse.ConsumerList(lastPage, consumers, missing, offline);
    }

    public ConsumerInfo createConsumer(String stream, ConsumerConfig config) throws CommandException {
        AssetNames.checkConsumer(config.name());
        String filter = config.filterSubject().isEmpty() ? "" : "." + config.filterSubject();
        return expect(
                        call(
                                "CONSUMER.CREATE." + stream + "." + config.name() + filter,
                                new ApiRequest.ConsumerCreate(stream, config, "", false)),
                        ApiResponse.Consumer.class)
                .info();
    }

    /** Pauses the consumer until the given time, or resumes it if the time is empty. */
    public EventMessage pauseConsumer(String stream, String name, Optional<Instant> until) throws CommandException {
        Payload body = until.map(RequestWriter::consumerPause).orElse(Payload.EMPTY);
        EventMessage response =
                EventMessage.read(requestPayload(apiSubject("CONSUMER.PAUSE." + stream + "." + name), body));
        long code = response.number("error", "err_code");
        if (code != 0) {
            throw CommandException.of(response.string("error", "description") + " (" + code + ")");
        }
        return response;
    }

    /**
     * Resets a consumer.
     *
     * @param sequence stream sequence to reset to; 0 for the first unacknowledged message
     */
    public ConsumerInfo resetConsumer(String stream, String name, long sequence) throws CommandException {
        return expect(
                        call("CONSUMER.RESET." + stream + "." + name, new ApiRequest.Reset(sequence)),
                        ApiResponse.ConsumerReset.class)
                .info();
    }

    public void unpinConsumer(String stream, String name, String group) throws CommandException {
        call("CONSUMER.UNPIN." + stream + "." + name, new ApiRequest.Unpin(group));
    }

    public void deleteConsumer(String stream, String name) throws CommandException {
        AssetNames.checkStream(stream);
        AssetNames.checkConsumer(name);
        call("CONSUMER.DELETE." + stream + "." + name, new ApiRequest.Empty());
    }

    public void stepDownConsumer(String stream, String name, Placement placement) throws CommandException {
        call("CONSUMER.LEADER.STEPDOWN." + stream + "." + name, new ApiRequest.StepDown(placement));
    }

    // ---- meta group (system account only)

    public void stepDownMeta(Placement placement) throws CommandException {
        call("META.LEADER.STEPDOWN", new ApiRequest.StepDown(placement));
    }

    public void removeServer(String peerId) throws CommandException {
        call("SERVER.REMOVE", new ApiRequest.ServerRemove("", peerId));
    }

    // ---- transport

    /** Returns the full subject of an API endpoint, honoring {@code --js-domain} and {@code --js-api-prefix}. */
    public String apiSubject(String endpoint) {
        String domain = session.args().string("js-domain");
        if (domain.isEmpty()) {
            domain = session.args().string("domain");
        }
        if (!domain.isEmpty()) {
            return "$JS." + domain + ".API." + endpoint;
        }
        String prefix = session.args().string("js-api-prefix");
        return (prefix.isEmpty() ? PREFIX : prefix) + "." + endpoint;
    }

    /** Consumes one page of a response and returns its paging fields. */
    @FunctionalInterface
    private interface PageHandler {
        Page handle(ApiResponse response) throws CommandException;
    }

    /** Requests all pages and returns the paging fields of the last (jsm.go {@code iterableRequest}). */
    private Page fetchAllPages(Function<Integer, ApiRequest> requestForOffset, String endpoint, PageHandler handler)
            throws CommandException {
        int offset = 0;
        while (true) {
            Page page = handler.handle(call(endpoint, requestForOffset.apply(offset)));
            if (page.limit() == 0 || offset + page.limit() >= page.total()) {
                return page;
            }
            offset += page.limit();
        }
    }

    private ApiResponse call(String endpoint, ApiRequest request) throws CommandException {
        return call(endpoint, request instanceof ApiRequest.Empty ? Payload.EMPTY : RequestWriter.write(request));
    }

    private ApiResponse call(String endpoint, Payload body) throws CommandException {
        String subject = apiSubject(endpoint);
        session.trace(">>> " + subject);
        session.trace(body.text());
        Payload response = requestPayload(subject, body);
        session.trace("<<< " + subject + "\n" + response.text() + "\n\n");
        return parseResponse(response);
    }

    /** Sends a request and returns the payload of the first response. */
    Payload requestPayload(String subject, Payload body) throws CommandException {
        return request(subject, body).payload();
    }

    /** Sends a request and returns the first response. */
    CliConnection.Message request(String subject, Payload body) throws CommandException {
        CliConnection connection = session.connection();
        Instant start = connection.now();
        CliConnection.RequestResult result = connection.request(subject, Headers.NONE, body, session.timeoutMicros());
        if (result instanceof CliConnection.RequestResult.Success success) {
            return success.message();
        }
        CommandException failure = result instanceof CliConnection.RequestResult.NoResponders
                ? CommandException.noResponders()
                : CommandException.deadlineExceeded();
        if (result instanceof CliConnection.RequestResult.Disconnected) {
            awaitTimeout(connection, start);
        }
        session.trace("<<< " + subject + ": " + failure.message() + "\n\n");
        throw failure;
    }

    /** Sleeps for the rest of the timeout. After a disconnect the real client reconnects, but the response is lost. */
    private void awaitTimeout(CliConnection connection, Instant start) {
        long remainingMicros = session.timeoutMicros() - connection.microsSince(start);
        if (remainingMicros > 0) {
            connection.sleep(remainingMicros);
        }
    }

    /** Parses an API response, and fails if it is an error. */
    public static ApiResponse parseResponse(Payload payload) throws CommandException {
        ApiResponse response;
        try {
            response = ResponseReader.read(payload);
        } catch (JsonException e) {
            throw CommandException.of(String.valueOf(e.getMessage()));
        }
        if (response instanceof ApiResponse.Failed failed) {
            throw CommandException.of(failed.error());
        }
        return response;
    }

    private static StreamInfo toStreamInfo(ApiResponse response) throws CommandException {
        return expect(response, ApiResponse.Stream.class).info();
    }

    private static <T extends ApiResponse> T expect(ApiResponse response, Class<T> type) throws CommandException {
        if (!type.isInstance(response)) {
            throw CommandException.of(
                    "unexpected response type " + response.getClass().getSimpleName());
        }
        return type.cast(response);
    }
}
