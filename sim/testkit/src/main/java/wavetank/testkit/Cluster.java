package wavetank.testkit;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import wavetank.core.api.common.Headers;
import wavetank.core.api.stream.StreamConfig;
import wavetank.sim.check.Invariant;
import wavetank.sim.cluster.SimServer;
import wavetank.sim.harness.ClusterHarness;
import wavetank.sim.harness.export.RecordingExporter;
import wavetank.sim.model.Action;
import wavetank.sim.model.ClientAction;
import wavetank.sim.model.GroupRef;
import wavetank.sim.model.HealTarget;

/**
 * A simulated NATS JetStream cluster or supercluster, and the entry point of the test kit. It runs in the calling thread
 * and holds no resources, so there is nothing to close.
 *
 * <pre>{@code
 * Cluster cluster = Cluster.builder().servers(5).seed(seed).build();
 * StreamHandle orders = cluster.addStream("ORDERS", 3, "orders.>");
 * cluster.publish("orders.new", new byte[16]);
 * cluster.kill(orders.leader().orElseThrow());
 * cluster.runUntil(() -> orders.leader().isPresent(), Duration.ofSeconds(30));
 * }</pre>
 *
 * <h2>Time</h2>
 *
 * <p>Time is virtual, has a resolution of 1 µs, and stands still between calls. There are four kinds of call:
 *
 * <ul>
 *   <li><b>Views</b>, such as {@link #server} and {@link GroupHandle#leader()}, and assertions read the state directly.
 *       They take no time and send no messages.
 *   <li><b>Faults</b>, such as {@link #kill}, take no time. The other servers react once time advances.
 *   <li><b>Requests</b>, such as {@link #publish} and {@link #addStream}, advance time until the response arrives, for at
 *       most 5 s unless stated otherwise. They are never retried, and fail with a {@link JetStreamException}.
 *   <li><b>Waits</b> are {@link #runFor}, {@link #runUntil}, {@link #run} and {@link #healAndSettle()}. Each has a limit.
 * </ul>
 *
 * <p>The same seed and the same calls always give the same result.
 *
 * <h2>Errors</h2>
 *
 * <p>The Raft and JetStream invariants are checked while time advances. A violation throws an {@link InvariantViolationError} from
 * the call during which it occurs; see also {@link ClusterBuilder#allow}. After that, the cluster can only be inspected
 * and {@linkplain #toScenario() exported}.
 *
 * <p>A null argument throws {@link NullPointerException}. An unknown name or a value out of range throws
 * {@link IllegalArgumentException}, whose message lists the valid choices. A fault that does not apply, or a change from
 * within a condition or listener, throws {@link IllegalStateException}. None of these changes the cluster.
 *
 * <h2>Threads</h2>
 *
 * <p>A cluster and its handles must be used by one thread at a time. Separate clusters share no state and can run in
 * parallel.
 */
public final class Cluster {
    private final ClusterDriver driver;
    private final ClusterClient client;

    Cluster(ClusterDriver driver) {
        this.driver = driver;
        this.client = new ClusterClient(
                driver, driver.harness().scenario().accounts().get(0).name());
    }

    /** {@return a builder with the default settings} */
    public static ClusterBuilder builder() {
        return new ClusterBuilder();
    }

    // ---- views

    /** {@return the seed that the cluster was built with} */
    public long seed() {
        return driver.harness().seed();
    }

    /** {@return the virtual time since {@link ClusterBuilder#build()} returned} */
    public Duration now() {
        return Arguments.duration(driver.harness().context().time());
    }

    /** {@return a hash of all Raft state changes so far} Two clusters with the same digest have behaved identically. */
    public long digest() {
        return driver.harness().cluster().digest();
    }

    /** {@return the names of all servers, including stopped and removed ones, in the order in which they were added} */
    public List<String> servers() {
        return List.copyOf(driver.harness().cluster().serverNames());
    }

    /**
     * Describes a server.
     *
     * @param name one of the {@link #servers()}
     * @return its cluster, tags and current state
     */
    public ServerDescription server(String name) {
        SimServer server = driver.catalog().server(name);
        return new ServerDescription(
                name,
                server.cluster(),
                server.spec().tags(),
                server.isRunning(),
                server.isPaused(),
                driver.harness().cluster().isReachable(server),
                driver.inspector().replicaCountOn(server));
    }

    /**
     * {@return the meta group, the Raft group of all servers that assigns streams and consumers to them} A standalone
     * server has no meta group; the handle then shows that server as the leader and only peer.
     */
    public GroupHandle meta() {
        return new GroupHandle(driver, new GroupRef.Meta());
    }

    /**
     * Returns an existing stream of the default account.
     *
     * @param name the name of the stream
     * @return the stream
     */
    public StreamHandle stream(String name) {
        return client.stream(name);
    }

    /** {@return the streams of the default account, ordered by name} */
    public List<StreamHandle> streams() {
        return client.streams();
    }

    /** {@return the number of {@linkplain ClusterBuilder#allow anomalies} so far, for each invariant that had any} */
    public Map<Invariant, Long> anomalies() {
        Map<Invariant, Long> counts = new TreeMap<>();
        driver.harness()
                .violationPolicy()
                .anomalies()
                .forEach(anomaly -> counts.put(anomaly.invariant(), anomaly.count()));
        return Collections.unmodifiableMap(counts);
    }

    /**
     * Registers a listener for the elections and advisories from now on.
     *
     * @param listener the listener
     */
    public void addListener(ClusterListener listener) {
        driver.listeners().add(requireNonNull(listener, "listener"));
    }

    /**
     * Unregisters a listener. It does nothing if the listener is not registered.
     *
     * @param listener the listener
     */
    public void removeListener(ClusterListener listener) {
        driver.listeners().remove(requireNonNull(listener, "listener"));
    }

    // ---- clients

    /**
     * {@return the client in the default account, {@code APP}, which {@link #publish} and {@link #addStream} use} Derive
     * a client with another server or timeout from it.
     */
    public ClusterClient client() {
        return client;
    }

    /**
     * Returns a client in an account.
     *
     * @param name {@code APP}, an account from {@link ClusterBuilder#account(String)}, or the system account {@code $SYS}
     * @return the client
     */
    public ClusterClient account(String name) {
        return new ClusterClient(driver, driver.catalog().requireAccount(name));
    }

    /**
     * Creates a stream with file storage and without limits, and waits for its leader.
     *
     * @param name the name of the stream
     * @param replicas from 1 to 5, and at most the size of the cluster
     * @param subjects the subjects that the stream captures, which may contain wildcards; by default its name
     * @return the stream, which has a leader
     * @see #addStream(StreamConfig)
     */
    public StreamHandle addStream(String name, int replicas, String... subjects) {
        return client.addStream(name, replicas, subjects);
    }

    /**
     * Creates a stream and waits up to 30 s of virtual time for its leader. As in NATS, it also succeeds if the stream
     * exists with the same configuration.
     *
     * <pre>{@code
     * StreamHandle jobs = cluster.addStream(StreamConfig.builder("JOBS", "jobs.>")
     *         .numReplicas(3)
     *         .retention(Retention.WORK_QUEUE)
     *         .storage(Storage.MEMORY)
     *         .maxMsgs(1_000)
     *         .maxAgeNanos(Duration.ofMinutes(5).toNanos())
     *         .placement(Placement.inCluster("C2", "ssd"))  // or Placement.tagged("ssd")
     *         .build());
     * }</pre>
     *
     * @param config the configuration; the server applies its defaults to values left at 0
     * @return the stream, which has a leader
     * @throws IllegalArgumentException if the name is invalid, the replica count is impossible, or the placement names
     *     an unknown cluster or tag
     * @throws JetStreamException if the request fails; for example, an {@link ApiErrorException} has error code 10005 if
     *     too few running servers satisfy the placement, and 10058 if the name is in use
     */
    public StreamHandle addStream(StreamConfig config) {
        return client.addStream(config);
    }

    /**
     * Publishes a message once and waits for its acknowledgment.
     *
     * @param subject the subject, without wildcards
     * @param data the payload
     * @return the acknowledgment
     * @throws JetStreamException if the message is not acknowledged
     * @see ClusterClient#publish(String, byte[], Headers)
     */
    public PublishAck publish(String subject, byte[] data) {
        return client.publish(subject, data);
    }

    /**
     * Publishes a message with headers once and waits for its acknowledgment.
     *
     * @param subject the subject, without wildcards
     * @param data the payload
     * @param headers for example {@code Headers.of("Nats-Msg-Id", id)}
     * @return the acknowledgment
     * @throws JetStreamException if the message is not acknowledged
     * @see ClusterClient#publish(String, byte[], Headers)
     */
    public PublishAck publish(String subject, byte[] data, Headers headers) {
        return client.publish(subject, data, headers);
    }

    /**
     * Sends a raw API request in the default account.
     *
     * @param subject the subject, such as {@code $JS.API.STREAM.INFO.ORDERS}
     * @param body the request body, usually JSON; may be empty
     * @return the body of the first response
     * @throws JetStreamException if there is no response, or the response is an API error
     */
    public String request(String subject, String body) {
        return client.request(subject, body);
    }

    /**
     * Starts a background workload. It runs while time advances, until its duration ends, it is stopped, or
     * {@link #healAndSettle()} is called.
     *
     * @param workload the workload, such as {@code Workload.publish("orders.new").ratePerSecond(50)}
     * @return a handle to stop it and to read its counters
     * @throws IllegalArgumentException if its stream or consumer does not exist, or no stream captures its subject
     */
    public WorkloadHandle start(Workload workload) {
        return client.start(workload);
    }

    // ---- faults

    /**
     * Kills a server process (SIGKILL). Everything that it wrote survives. It stays down until {@link #start(String)} or {@link #healAndSettle()}.
     *
     * @param server the name of the server
     * @throws IllegalStateException if the server is not running
     */
    public void kill(String server) {
        driver.perform(new Action.Kill(driver.catalog().selector(server), Optional.empty()));
    }

    /**
     * Shuts a server down cleanly (SIGTERM). It hands over its leaderships before it exits.
     *
     * @param server the name of the server
     * @throws IllegalStateException if the server is stopped, paused or already shutting down
     */
    public void stop(String server) {
        driver.perform(new Action.Stop(driver.catalog().selector(server)));
    }

    /**
     * Starts a stopped server, which recovers its state from disk. It rejoins its groups as time advances.
     *
     * @param server the name of the server
     * @throws IllegalStateException if the server is running
     */
    public void start(String server) {
        driver.perform(new Action.Start(driver.catalog().selector(server), 0));
    }

    /**
     * Shuts a server down cleanly, and starts it again after the downtime of {@link ClusterAction#restart(Target)} as time advances.
     *
     * @param server the name of the server
     */
    public void restart(String server) {
        perform(ClusterAction.restart(target(server)));
    }

    /**
     * Freezes a server process (SIGSTOP). Its connections stay open, and its input is queued until {@link #resume}.
     *
     * @param server the name of the server
     * @throws IllegalStateException if the server is stopped, paused or shutting down
     */
    public void pause(String server) {
        driver.perform(new Action.Pause(driver.catalog().selector(server)));
    }

    /**
     * Resumes a paused server (SIGCONT).
     *
     * @param server the name of the server
     * @throws IllegalStateException if the server is not paused
     */
    public void resume(String server) {
        driver.perform(new Action.Resume(driver.catalog().selector(server)));
    }

    /**
     * Cuts a server's power. Writes that were not synced can be lost, which may cause an {@linkplain ClusterBuilder#allow anomaly}; {@link ClusterBuilder#syncAlways()} prevents that.
     *
     * @param server the name of the server
     * @throws IllegalStateException if the power is already off
     */
    public void powerOff(String server) {
        perform(ClusterAction.powerOff(target(server)));
    }

    /**
     * Puts a server into lame-duck mode: it refuses new clients, hands over its leaderships, disconnects its clients and exits.
     *
     * @param server the name of the server
     * @throws IllegalStateException if the server is stopped, paused or already shutting down
     */
    public void lameDuck(String server) {
        driver.perform(new Action.LameDuck(driver.catalog().selector(server)));
    }

    /**
     * Deletes all data of a stopped server, as if its disk were replaced. This may cause an {@linkplain ClusterBuilder#allow anomaly}.
     *
     * @param server the name of the server
     * @throws IllegalStateException if the server is running
     */
    public void wipe(String server) {
        driver.perform(new Action.Wipe(driver.catalog().selector(server), false));
    }

    /**
     * Cuts a server off from all other servers and from clients, until {@link #heal()}. Messages are dropped silently.
     *
     * @param server the name of the server
     * @throws IllegalStateException if the server is not running
     */
    public void isolate(String server) {
        perform(ClusterAction.isolate(target(server)));
    }

    /**
     * Separates some servers from all others, until {@link #heal()}. Messages between the sides are dropped silently.
     * Clients can reach both sides; see {@link ClusterClient#via}.
     *
     * @param servers the names of the servers on one side: at least one, but not all
     */
    public void partition(String... servers) {
        List<String> names = Arguments.listOf(servers, "servers");
        names.forEach(driver.catalog()::server);
        if (names.isEmpty() || names.containsAll(servers())) {
            throw new IllegalArgumentException(
                    "servers must be some but not all of " + String.join(", ", servers()) + ", but are " + names);
        }
        perform(ClusterAction.partition(Target.servers(servers)));
    }

    /**
     * Ends all network faults. It neither starts servers nor waits; {@link #healAndSettle()} does both. As with TCP,
     * traffic resumes at the next retransmission, which takes longer after a long partition.
     */
    public void heal() {
        driver.perform(new Action.Heal(new HealTarget.All()));
    }

    private Target target(String server) {
        return Target.server(driver.catalog().server(server).name());
    }

    /**
     * Performs any fault or operator action now. It does not wait for a fault to end.
     *
     * @param action the action, such as {@code ClusterAction.fillDisk(Target.server("n1"))}
     * @throws IllegalArgumentException if the action names an unknown server, cluster, tag, stream or consumer
     * @throws IllegalStateException if the action does not apply to the current state
     * @throws JetStreamException if the action is an operator's request or a publish, and the request fails
     */
    public void perform(ClusterAction action) {
        new ActionRunner(driver).perform(requireNonNull(action, "action"));
    }

    /**
     * Like {@link #perform}, but skips an action that does not apply and tolerates a failed request. Use it to start a
     * generated fault and to continue the test while the fault lasts.
     *
     * @param action the action
     * @return whether the action applied, even if its request failed
     * @throws IllegalArgumentException if the action names an unknown server, cluster, tag, stream or consumer
     */
    public boolean tryPerform(ClusterAction action) {
        return new ActionRunner(driver).performOrSkip(requireNonNull(action, "action"));
    }

    /**
     * Performs the steps of a schedule in order, each after its delay, and then runs until every fault that has a
     * {@linkplain ClusterAction#duration duration} has ended. It does not wait for the cluster to recover; call
     * {@link #healAndSettle()} for that.
     *
     * <p>A step that does not apply, such as killing a leader while there is none, is skipped. A request that fails is
     * not retried. Neither throws; both appear among the events in a failure report.
     *
     * @param schedule the schedule
     * @throws IllegalArgumentException if the schedule names an unknown server, cluster, tag, stream or consumer
     */
    public void run(FaultSchedule schedule) {
        new ActionRunner(driver).run(requireNonNull(schedule, "schedule"));
    }

    // ---- membership

    /**
     * Starts a new server with an empty disk in the first cluster. It joins the meta group as time advances; to wait for
     * that, run until {@code meta().peers()} contains it.
     *
     * @param name a name that no server has
     * @throws IllegalStateException if the only server is standalone, or there are 64 servers
     */
    public void addServer(String name) {
        addServer(name, Optional.empty(), List.of());
    }

    /**
     * Like {@link #addServer(String)}, with a cluster and tags.
     *
     * @param name a name that no server has
     * @param cluster the name of an existing cluster, such as {@code C1}
     * @param tags the server's placement tags
     */
    public void addServer(String name, String cluster, String... tags) {
        addServer(name, Optional.of(driver.catalog().requireCluster(cluster)), Arguments.listOf(tags, "tags"));
    }

    private void addServer(String name, Optional<String> cluster, List<String> tags) {
        if (servers().contains(Arguments.requireServerName(name, "name"))) {
            throw new IllegalArgumentException(
                    "server '" + name + "' already exists; the servers are " + String.join(", ", servers()));
        }
        tags.forEach(tag -> Arguments.requireWord(tag, "tag"));
        String first = driver.harness().scenario().topology().clusters().get(0).name();
        driver.perform(new Action.AddServer(name, cluster.or(() -> Optional.of(first)), tags));
    }

    /**
     * Removes a server from the meta group, as {@code nats server cluster peer-remove} does, and returns when the removal
     * is committed. As time advances, the meta leader replaces the server's replicas. If the server is running, it
     * disables JetStream. To remove a server from one stream only, use {@link StreamHandle#removePeer}.
     *
     * @param server the name of the server
     * @throws JetStreamException if the request fails
     * @throws IllegalStateException if the only server is standalone
     */
    public void removeServer(String server) {
        ClientAction removal = new ClientAction.RemoveServer(driver.catalog().selector(server));
        driver.catalog().requireClustered("remove " + server);
        driver.perform(removal);
    }

    // ---- time

    /**
     * Advances virtual time.
     *
     * @param duration the time to advance by; not negative
     */
    public void runFor(Duration duration) {
        driver.runFor(Arguments.micros(duration, "duration"));
    }

    /**
     * Advances virtual time until a condition is true, and fails the test if that takes too long. It returns at once if
     * the condition is already true.
     *
     * <p>The condition is evaluated after every event that changes the cluster, so it should be cheap. It may use views
     * only. It is also evaluated at the limit, and at least every 100 ms, so it can depend on {@link #now()}. After
     * 100 s, that interval grows to a thousandth of the time waited.
     *
     * @param condition for example {@code () -> orders.leader().isPresent()}
     * @param limit the longest virtual time to wait
     * @throws AssertionError if the condition is still false at the limit; the cluster remains usable
     */
    public void runUntil(BooleanSupplier condition, Duration limit) {
        if (!tryRunUntil(condition, limit)) {
            throw driver.timeout(limit);
        }
    }

    /**
     * Like {@link #runUntil}, but returns false instead of failing the test. Use it also to check that something does
     * <em>not</em> happen.
     *
     * @param condition the condition
     * @param limit the longest virtual time to wait
     * @return whether the condition became true
     */
    public boolean tryRunUntil(BooleanSupplier condition, Duration limit) {
        return driver.runUntil(requireNonNull(condition, "condition"), Arguments.micros(limit, "limit"));
    }

    /**
     * Ends all faults and waits until the cluster is at rest. Call it before asserting on the final state.
     *
     * <p>It stops the workloads, ends every reversible fault, and starts or resumes every server except those that are
     * down and were {@linkplain #removeServer removed}. It then waits until publishes in flight and stream moves have
     * completed, every group has a leader, and every replica has caught up, and for one more second. Finally, it checks
     * the invariants that hold only at rest. It adds no message to any stream, and the test can continue afterwards.
     *
     * <p>It does not wait for redeliveries or periodic cleanup. As in NATS, a work-queue or interest stream can keep a
     * message that was acknowledged while the stream had no leader until its next retention check, up to 150 s later.
     *
     * @throws InvariantViolationError if a group elects no leader within about 3 min of virtual time, or a replica does not catch
     *     up within 150 s after that
     */
    public void healAndSettle() {
        driver.perform(new Action.Settle());
    }

    // ---- export

    /**
     * Returns everything that was done to this cluster as a scenario file. {@code wavetank run} replays it to the current
     * virtual time and {@linkplain #digest() digest}, and {@code wavetank explain} and {@code wavetank shrink} work on it.
     *
     * <pre>{@code
     * try {
     *     cluster.run(faults);
     *     cluster.healAndSettle();
     *     assertThat(cluster).hasNoLostMessages();
     * } catch (AssertionError e) {
     *     cluster.writeScenario(Path.of("target/failure.yaml"));
     *     throw e;
     * }
     * }</pre>
     *
     * <p>The replay has the same outcome as the test so far:
     *
     * <ul>
     *   <li>An invariant violation, or an anomaly that is not allowed, occurs again.
     *   <li>The assertions about lost and unavailable messages, convergence and leadership become expectations, and so do
     *       failed ones about the number of replicas or too few messages. So does a timeout of {@link #runUntil} whose
     *       condition found a group without a leader.
     *   <li>Any other failed assertion or timeout becomes a comment. The replay reaches the same state, but passes.
     *       Assertions that do not come from {@link ClusterAssertions} leave no trace.
     *   <li>A request that threw a {@link JetStreamException} is expected to fail in the same way. If that exception failed
     *       the test, delete the entry's {@code expect} key to make the replay fail too.
     * </ul>
     *
     * <p>Exporting does not change the cluster, and also works after a violation.
     *
     * @return the scenario as YAML; it refers to no other file
     */
    public String toScenario() {
        return RecordingExporter.export(driver.harness(), driver.checks());
    }

    /**
     * Writes {@link #toScenario()} to a file, replacing it if it exists and creating its directory if necessary. This is
     * the only method of the kit that does I/O.
     *
     * @param file the file, by convention with the extension {@code .yaml}
     * @throws UncheckedIOException if the file cannot be written
     */
    public void writeScenario(Path file) {
        Path target = requireNonNull(file, "file").toAbsolutePath();
        try {
            Path directory = target.getParent();
            if (directory != null && !Files.isDirectory(directory)) {
                Files.createDirectories(directory);
            }
            Files.writeString(target, toScenario());
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + target + ": " + e, e);
        }
    }

    /**
     * Returns the simulator behind this cluster, for extension artifacts and benchmarks. <b>This is not a supported
     * API</b>; it can change in any release.
     *
     * @return the harness
     */
    public ClusterHarness harness() {
        return driver.harness();
    }

    /**
     * Wraps a simulator, for extension artifacts. <b>This is not a supported API</b>; it can change
     * in any release.
     *
     * @param harness the harness; it is set up first if its timeline has not started
     * @return a cluster that drives it
     */
    public static Cluster attach(ClusterHarness harness) {
        Cluster cluster = new Cluster(new ClusterDriver(requireNonNull(harness, "harness")));
        if (!harness.context().hasStarted()) {
            cluster.changeHarness(ClusterHarness::setUp);
        }
        return cluster;
    }

    /**
     * Changes the simulator directly, with the same checks as any other call, for extension artifacts. <b>This is not a
     * supported API</b>; it can change in any release.
     *
     * @param change the change; to be exported, it must use {@link ClusterHarness#perform}
     */
    public void changeHarness(Consumer<ClusterHarness> change) {
        driver.changeHarness(requireNonNull(change, "change"));
    }

    ClusterDriver driver() {
        return driver;
    }

    /** Returns the number of servers, the seed and the virtual time. */
    @Override
    public String toString() {
        return "cluster of " + servers().size() + " " + driver.position();
    }
}
