package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import wavetank.core.api.ApiResponse;
import wavetank.core.api.common.Headers;
import wavetank.core.api.common.Payload;
import wavetank.core.api.stream.StreamConfig;
import wavetank.core.api.subject.Subjects;
import wavetank.sim.harness.client.ActionOutcome;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.WorkloadSpec;

/**
 * A NATS client in one account, from {@link Cluster#client()} or {@link Cluster#account}. A client is immutable:
 * {@link #via} and {@link #timeout} return a changed copy.
 *
 * <pre>{@code
 * cluster.client().via("n2").timeout(Duration.ofMillis(500)).publish("orders.new", data);
 * cluster.account("TENANT").addStream("ORDERS", 3, "orders.>");
 * }</pre>
 *
 * <p>A request is sent <em>once</em> and never retried, so that a test can implement and check its own retry policy. A
 * failure is a {@link JetStreamException}.
 *
 * <p>Before each request, the client connects to the first server that accepts clients. During a partition, it prefers
 * the side with the most servers. If no server accepts clients, it waits for one; that time counts toward the timeout.
 */
public final class ClusterClient {
    private static final int MAX_MESSAGE_BYTES = 1 << 20;

    private final ClusterDriver driver;
    private final String account;
    private final Optional<String> via;
    private final long timeoutMicros;

    ClusterClient(ClusterDriver driver, String account) {
        this(driver, account, Optional.empty(), ClientAction.DEFAULT_TIMEOUT_MICROS);
    }

    private ClusterClient(ClusterDriver driver, String account, Optional<String> via, long timeoutMicros) {
        this.driver = driver;
        this.account = account;
        this.via = via;
        this.timeoutMicros = timeoutMicros;
    }

    /** {@return the name of the client's account} */
    public String account() {
        return account;
    }

    /**
     * Returns a client that sends {@link #publish} and {@link #request} calls through one server only. While that server
     * does not accept clients, they time out.
     *
     * @param server the name of the server
     * @return the changed copy
     * @throws IllegalArgumentException if the server is unknown
     */
    public ClusterClient via(String server) {
        return new ClusterClient(
                driver, account, Optional.of(driver.catalog().server(server).name()), timeoutMicros);
    }

    /**
     * Returns a client with another timeout for {@link #publish} and {@link #request} calls.
     *
     * @param timeout the virtual time to wait for a response; 5 s by default
     * @return the changed copy
     */
    public ClusterClient timeout(Duration timeout) {
        return new ClusterClient(driver, account, via, Arguments.positiveMicros(timeout, "timeout"));
    }

    /**
     * Like {@link #publish(String, byte[], Headers)} without headers.
     *
     * @param subject the subject, without wildcards
     * @param data the payload
     * @return the acknowledgment
     */
    public PublishAck publish(String subject, byte[] data) {
        return publish(subject, data, Headers.NONE);
    }

    /**
     * Publishes a message to the stream that captures the subject, and waits for the acknowledgment. From then on, the
     * message counts as lost if it disappears other than through a limit, a deletion or the retention policy.
     *
     * @param subject the subject, without wildcards
     * @param data the payload; at most 1 MiB together with the headers
     * @param headers for example {@code Headers.of("Nats-Msg-Id", id)}, with which the stream discards a retry of a
     *     message that it has already stored; add more with {@code with(name, value)}
     * @return the acknowledgment
     * @throws NoRespondersException if no stream captures the subject, or the stream has no leader
     * @throws RequestTimeoutException if no response arrives in time; the message may be stored nevertheless
     * @throws ApiErrorException if the stream rejects the message, for example because it is full
     */
    public PublishAck publish(String subject, byte[] data, Headers headers) {
        requireMessage(subject, data, headers);
        ClientAction publish =
                new ClientAction.Publish(account, subject, headers, Payload.of(data), via, timeoutMicros);
        if (driver.perform(publish) instanceof ActionOutcome.Published published) {
            ApiResponse.PubAck ack = published.ack();
            return new PublishAck(ack.stream(), ack.seq(), ack.duplicate());
        }
        throw new JetStreamException(publish.text() + " failed: the response is not a publish acknowledgment;"
                + " use request() to read it " + driver.position());
    }

    /**
     * Like {@link #request(String, String, Headers)} without headers.
     *
     * @param subject the subject, such as {@code $JS.API.STREAM.INFO.ORDERS}
     * @param body the request body, usually JSON; may be empty
     * @return the body of the response
     */
    public String request(String subject, String body) {
        return request(subject, body, Headers.NONE);
    }

    /**
     * Sends a request and returns the first response. It reaches every endpoint that has no method of its own. For the
     * system endpoints, use {@code cluster.account("$SYS")}.
     *
     * @param subject the subject, such as {@code $JS.API.STREAM.INFO.ORDERS}
     * @param body the request body, usually JSON; may be empty
     * @param headers the headers of the request
     * @return the body of the response, usually JSON
     * @throws JetStreamException if there is no response, or the response is an API error
     */
    public String request(String subject, String body, Headers headers) {
        byte[] data = requireNonNull(body, "body").getBytes(StandardCharsets.UTF_8);
        requireMessage(subject, data, headers);
        return driver.perform(new ClientAction.Request(account, subject, headers, Payload.of(data), via, timeoutMicros))
                .text();
    }

    private static void requireMessage(String subject, byte[] data, Headers headers) {
        if (!Subjects.isValid(Arguments.requireWord(subject, "subject")) || Subjects.hasWildcards(subject)) {
            throw new IllegalArgumentException(
                    "invalid subject '" + subject + "': expected a subject without wildcards, such as orders.new");
        }
        long size = (long) requireNonNull(data, "data").length
                + requireNonNull(headers, "headers").size();
        if (size > MAX_MESSAGE_BYTES) {
            throw new IllegalArgumentException("payload and headers must not exceed " + MAX_MESSAGE_BYTES
                    + " bytes (max_payload), but have " + size);
        }
        for (Headers.Header header : headers.fields()) {
            if (Arguments.requireWord(header.name(), "header name").contains(":")
                    || header.value().contains("\r")
                    || header.value().contains("\n")) {
                throw new IllegalArgumentException("invalid header '" + header.name()
                        + "': expected a name without ':' and a value without line breaks");
            }
        }
    }

    /**
     * Like {@link Cluster#addStream(String, int, String...)}, in this client's account.
     *
     * @param name the name of the stream
     * @param replicas from 1 to 5, and at most the size of the cluster
     * @param subjects the subjects that the stream captures; by default its name
     * @return the stream, which has a leader
     */
    public StreamHandle addStream(String name, int replicas, String... subjects) {
        StreamConfig config = StreamConfig.builder(requireNonNull(name, "name"))
                .subjects(Arguments.listOf(subjects, "subjects"))
                .numReplicas(replicas)
                .build();
        if (replicas == 0) {
            driver.catalog().requireReplicas(replicas, null); // Only in a configuration does 0 select the default.
        }
        return addStream(config);
    }

    /**
     * Like {@link Cluster#addStream(StreamConfig)}, in this client's account.
     *
     * @param config the configuration
     * @return the stream, which has a leader
     */
    public StreamHandle addStream(StreamConfig config) {
        driver.catalog().requireValid(config);
        driver.perform(new ClientAction.AddStream(account, config));
        driver.catalog().onStreamAdded(account, config.name());
        return new StreamHandle(driver, account, config.name());
    }

    /**
     * Returns an existing stream of this client's account.
     *
     * @param name the name of the stream
     * @return the stream
     * @throws IllegalArgumentException if the account has no such stream
     */
    public StreamHandle stream(String name) {
        return new StreamHandle(
                driver, account, Arguments.requireKnown(name, driver.catalog().streams(account), "stream"));
    }

    /** {@return the streams of this client's account, ordered by name} */
    public List<StreamHandle> streams() {
        return driver.catalog().streams(account).stream()
                .map(name -> new StreamHandle(driver, account, name))
                .toList();
    }

    /**
     * Like {@link Cluster#start(Workload)}, in this client's account.
     *
     * @param workload the workload
     * @return a handle to stop it and to read its counters
     */
    public WorkloadHandle start(Workload workload) {
        OptionalLong end = requireNonNull(workload, "workload")
                .duration()
                .map(duration -> OptionalLong.of(Arguments.micros(duration, "duration")))
                .orElse(OptionalLong.empty());
        int number = 1;
        while (driver.harness().workloads().contains("workload-" + number)) {
            number++;
        }
        WorkloadSpec spec = workload.toSpec(new WorkloadSpec.Common("workload-" + number, account, 0, end));
        requireTargetExists(spec);
        driver.perform(new Action.AddWorkload(spec));
        return new WorkloadHandle(driver, spec.name());
    }

    private void requireTargetExists(WorkloadSpec spec) {
        if (spec instanceof WorkloadSpec.Consume consume) {
            stream(consume.stream()).consumer(consume.consumer());
        } else if (spec instanceof WorkloadSpec.Get get) {
            stream(get.stream());
        } else if (spec instanceof WorkloadSpec.Purge purge) {
            stream(purge.stream());
        } else if (spec instanceof WorkloadSpec.DeleteMessages delete) {
            stream(delete.stream());
        } else if (spec instanceof WorkloadSpec.Publish publish) {
            List<String> subjects = driver.inspector().streams().stream()
                    .filter(stream -> stream.account().equals(account))
                    .flatMap(stream -> stream.config().subjects().stream())
                    .toList();
            if (driver.inspector().assignments().isPresent() && !Subjects.matchesAny(subjects, publish.subject())) {
                throw new IllegalArgumentException("no stream captures the subject '" + publish.subject() + "': "
                        + (subjects.isEmpty()
                                ? "add a stream first"
                                : "expected a match of " + String.join(", ", subjects)));
            }
        }
    }
}
